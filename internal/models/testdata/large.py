"""Writes large.json: what the Python reference gives for the multilingual embeddings, the chat model and Whisper.

    pip install torch==2.9.1 transformers==5.17.0 tokenizers==0.23.3
    python large.py ru.wav

ru.wav is data/smoke_test/russian_sample_data/ru.wav of mozilla/DeepSpeech. The script shares no code with lgos-sim.
"""
import base64
import json
import pathlib
import sys
import wave

import numpy
import tokenizers
import torch
import transformers
from huggingface_hub import hf_hub_download
from transformers import AutoModel, AutoModelForCausalLM, AutoTokenizer, WhisperForConditionalGeneration, WhisperProcessor

from texts import TEXTS

EMBEDDING = "sentence-transformers/paraphrase-multilingual-MiniLM-L12-v2", "e8f8c211226b894fcb81acc59f3b34ba3efd5f42"
CHAT = "HuggingFaceTB/SmolLM2-135M-Instruct", "12fd25f77366fa6b3b4b768ec3050bf629380bac"
WHISPER = "openai/whisper-tiny", "169d4a4341b33bc18d8881c4b69c2e104e1cc0af"
NEW_TOKENS = 24

# Each is a user's message, and the start of the answer.
CHATS = [
    ("What is the capital of France?", ""),
    ("Summarize: the build broke at 12:30, Ann fixed it by 14:05, and we ship on Friday.", ""),
    ("Continue the text.", "Compost needs air, water and"),
    ("Переведи на английский: сервер не отвечает.", ""),
    ("List three topics of a course about " + "very " * 300 + "basic gardening.", "1."),
]


def numbers(ids):
    return " ".join(str(int(i)) for i in ids)


def plain_tokenizer(name, revision):
    tokenizer = tokenizers.Tokenizer.from_file(hf_hub_download(name, "tokenizer.json", revision=revision))
    tokenizer.encode_special_tokens = True  # as ordinary text
    tokenizer.no_padding()
    return tokenizer


def texts():
    unigram, bpe = plain_tokenizer(*EMBEDDING), plain_tokenizer(*CHAT)
    encoder = AutoModel.from_pretrained(EMBEDDING[0], revision=EMBEDDING[1]).eval()
    for text in TEXTS:
        ids = unigram.encode(text).ids
        vector = torch.nn.functional.normalize(encoder(torch.tensor([ids])).last_hidden_state.mean(dim=1))[0]
        embedding = base64.b64encode(vector.numpy().astype("<f4").tobytes()).decode()
        yield {"text": text, "unigram": numbers(ids), "bpe": numbers(bpe.encode(text).ids), "embedding": embedding}


def chats():
    tokenizer, bpe = AutoTokenizer.from_pretrained(CHAT[0], revision=CHAT[1]), plain_tokenizer(*CHAT)
    bpe.encode_special_tokens = False
    model = AutoModelForCausalLM.from_pretrained(CHAT[0], revision=CHAT[1], dtype=torch.float32).eval()
    for message, begun in CHATS:
        text = tokenizer.apply_chat_template([{"role": "user", "content": message}], tokenize=False, add_generation_prompt=True)
        prompt = torch.tensor([bpe.encode(text + begun).ids])
        run = model.generate(prompt, attention_mask=torch.ones_like(prompt), max_new_tokens=NEW_TOKENS, do_sample=False,
                             output_logits=True, return_dict_in_generate=True)
        new = [t for t in run.sequences[0, prompt.shape[1]:].tolist() if t != tokenizer.eos_token_id]
        yield {"message": message, "begun": begun, "prompt": numbers(prompt[0]), "answer": bpe.decode(new), "logit": run.logits[0].max().item()}


def speech(path):
    with wave.open(path) as file:
        samples = numpy.frombuffer(file.readframes(file.getnframes()), "<i2").astype("float32") / 32768
    processor = WhisperProcessor.from_pretrained(WHISPER[0], revision=WHISPER[1])
    model = WhisperForConditionalGeneration.from_pretrained(WHISPER[0], revision=WHISPER[1]).eval()
    features = processor(samples, sampling_rate=16000, return_tensors="pt").input_features
    tokens = [t for t in model.generate(features, task="translate")[0].tolist() if t < model.config.eos_token_id]
    return {
        "language": model.detect_language(features)[0].item(),
        "tokens": numbers(tokens),
        "text": processor.decode(tokens).strip(),
        "mel": features.flatten()[::997].tolist(),
    }


torch.set_grad_enabled(False)
torch.set_num_threads(1)
golden = {
    "versions": {m.__name__: m.__version__ for m in (torch, transformers, tokenizers)},
    "new_tokens": NEW_TOKENS,
    "texts": list(texts()),
    "chats": list(chats()),
    "speech": speech(sys.argv[1]),
}
pathlib.Path(__file__).with_name("large.json").write_text(json.dumps(golden, ensure_ascii=False, indent=1) + "\n", encoding="utf-8")
