"""Writes families.json: the tokens of the texts in texts.py under the tokenizer.json of other families of encoders.

    pip install tokenizers==0.23.3
    python families.py
"""
import json
import pathlib

import tokenizers
from huggingface_hub import hf_hub_download

from texts import TEXTS

families = []
for name in ["sentence-transformers/all-mpnet-base-v2", "FacebookAI/roberta-base", "google-bert/bert-base-multilingual-cased"]:
    path = pathlib.Path(hf_hub_download(name, "tokenizer.json"))
    tokenizer = tokenizers.Tokenizer.from_file(str(path))
    tokenizer.encode_special_tokens = True  # as ordinary text
    tokenizer.no_padding()
    tokenizer.enable_truncation(64)
    tokens = [" ".join(map(str, tokenizer.encode(text).ids)) for text in TEXTS]
    families.append({"model": f"{name}@{path.parent.name}", "tokens": tokens})
pathlib.Path(__file__).with_name("families.json").write_text(json.dumps(families, indent=1) + "\n")
