"""The texts on which the tokenizers and the models are compared with their references. A model wrote them."""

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
