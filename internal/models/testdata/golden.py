"""Writes golden.json: what the Python reference makes of the texts in texts.py.

    pip install torch==2.13.0 transformers==5.17.0 tokenizers==0.23.3
    python golden.py

It runs the original PyTorch weights, so it shares no code and no ONNX file with lgos-sim.
"""
import base64
import json
import pathlib

import tokenizers
import torch
import transformers
from transformers import AutoModel, AutoModelForCausalLM, AutoTokenizer

from texts import TEXTS

EMBEDDING = "sentence-transformers/all-MiniLM-L6-v2", "1110a243fdf4706b3f48f1d95db1a4f5529b4d41"
GENERATION = "distilbert/distilgpt2", "2290a62682d06624634c1f46a6ad5be0f47f38aa"
NEW_TOKENS = 16


def load(kind, name, revision):
    return AutoTokenizer.from_pretrained(name, revision=revision, split_special_tokens=True), kind.from_pretrained(name, revision=revision).eval()


def numbers(ids):
    return " ".join(map(str, ids))


torch.set_grad_enabled(False)
torch.set_num_threads(1)
wordpiece, encoder = load(AutoModel, *EMBEDDING)
bpe, decoder = load(AutoModelForCausalLM, *GENERATION)
cases = []
for text in TEXTS:
    batch = wordpiece(text, truncation=True, max_length=256, return_tensors="pt")
    vector = torch.nn.functional.normalize(encoder(**batch).last_hidden_state.mean(dim=1))[0]
    tokens = bpe(text).input_ids
    prompt = torch.tensor([tokens[NEW_TOKENS - 1024:]])
    run = decoder.generate(prompt, attention_mask=torch.ones_like(prompt), max_new_tokens=NEW_TOKENS, do_sample=False,
                           pad_token_id=bpe.eos_token_id, output_logits=True, return_dict_in_generate=True)
    new = [t for t in run.sequences[0, prompt.shape[1]:].tolist() if t != bpe.eos_token_id]
    best = [step[0].topk(2).values.tolist() for step in run.logits]
    cases.append({
        "text": text,
        "wordpiece": numbers(batch.input_ids[0].tolist()),
        "embedding": base64.b64encode(vector.numpy().astype("<f4").tobytes()).decode(),
        "bpe": numbers(tokens),
        "generated": numbers(new),
        "completion": bpe.decode(new, clean_up_tokenization_spaces=False),
        "logit": best[0][0],  # of the first new token
        "margin": min(a - b for a, b in best),  # the closest that another token came to being chosen
    })
versions = {m.__name__: m.__version__ for m in (torch, transformers, tokenizers)}
golden = {"versions": versions, "new_tokens": NEW_TOKENS, "cases": cases}
pathlib.Path(__file__).with_name("golden.json").write_text(json.dumps(golden, ensure_ascii=False, indent=1) + "\n", encoding="utf-8")
