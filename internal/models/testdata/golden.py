"""Writes golden.json: what the Python reference makes of the texts below.

    pip install torch==2.13.0 transformers==5.17.0 tokenizers==0.23.3
    python golden.py

It runs the original PyTorch weights, so it shares no code and no ONNX file with lgos-sim. A model wrote the texts.
"""
import base64
import json
import pathlib

import tokenizers
import torch
import transformers
from transformers import AutoModel, AutoModelForCausalLM, AutoTokenizer

EMBEDDING = "sentence-transformers/all-MiniLM-L6-v2", "1110a243fdf4706b3f48f1d95db1a4f5529b4d41"
GENERATION = "distilbert/distilgpt2", "2290a62682d06624634c1f46a6ad5be0f47f38aa"
NEW_TOKENS = 16

TEXTS = [
    "The build is broken again after last night's merge, so we",
    "Could someone review my pull request before Friday? It only changes",
    "Lunch is at 12:30; it costs $14.50, or €13,20 with a 10% discount.",
    "I'm sure they've said we'll go, but she'd rather not. DON'T ask!",
    "Unaffable electroencephalographers misconfigured the hyperparameters",
    "func main() {\n\tfmt.Println(\"hi\")  // see https://example.org/a?b=1&c=2\n}\n\n",
    "  spaces,\u00a0tabs\t\tand\u2003breaks \r\n zero\u200bwidth\u00adsoft\x07bell   ",
    "Plain text may contain [SEP], [MASK] and <|endoftext|> too",
    "Où est la crème brûlée que Zoë a préparée à Noël ? Je ne",
    "Die Straßenbahn fährt heute wegen Überschwemmung nicht, und",
    "¿Cuándo llegará el señor Muñoz? ¡Mañana, en el cafe\u0301!",
    "İstanbul'da ışıklar söndü. ΟΔΥΣΣΕΥΣ έφτασε.",
    "Сервер снова не отвечает, перезапустите его, пожалуйста.",
    "今天的会议改到下午三点，请大家准时参加",
    "明日のデプロイは延期になりました。ありがとうございます",
    "내일 회의는 오전 열 시에 시작합니다",
    "مرحبًا، هل يمكنك مساعدتي؟ שלום לכולם",
    "नमस्ते, आज मौसम अच्छा है। Tiếng Việt rất đẹp. สวัสดีครับ",
    "Shipped 🎉🚀 thanks 👍🏽 to the 👨‍👩‍👧 team ❤️ ½ ﬁne Ａ１ " + "x" * 101,
    # Longer than the embedding model's 256 tokens, and than the 1,024 of the generator.
    " ".join(f"{n}: {n * n % 97}, {n % 7};" for n in range(200)),
]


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
