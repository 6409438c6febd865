// Package models runs the pretrained models behind the jobs of gpu.ModelJobs on ONNX Runtime. It also builds semantic search
// and routing on the embeddings, and turns text into speech.
//
// # Speech
//
// "lgos-sim models translate" reads WAV files in PCM or G.711, of up to an hour and 1 GiB, from 4 to 384 kHz; of channels
// that cancel each other it takes the loudest. It cuts files at pauses into pieces of at most 30 s, and drops a piece whose
// translation keeps repeating itself.
//
// The tests' clip is russian_sample_data/ru.wav of Mozilla's DeepSpeech (5.7 s). It means "Poor fellow. Guys, it should have
// been me in his place." This prints each size's translation and speed:
//
//	LGOS_DATA=FOLDER go test ./internal/models -run - -bench Translate -v   # the clip is FOLDER/speech/ru.wav
//
// # How the outputs are verified
//
// The command "go test -v ./internal/models -run 'Python|Transformers'" compares the models with PyTorch and Transformers on
// 20 texts, whose expected values the scripts in internal/models/testdata wrote.
//
//   - Tokens of the four text models, and of MPNet, RoBERTa and multilingual BERT: equal.
//   - Embeddings of both models: at most 1.8 × 10⁻⁷ apart in a component. The test fails above a tenth of the tolerance.
//   - 16 tokens from distilgpt2, and 24 from SmolLM2 for 5 chats: equal. The best logit is at most 4.2 × 10⁻⁵ apart.
//   - whisper-tiny on the Russian clip: language and tokens: equal. The spectrogram is at most 3.8 × 10⁻⁶ apart.
//   - A named model, against Transformers.js 4.3.2 on 17 of the texts: at most 1.7 × 10⁻⁷ apart.
//
// On the other three texts Transformers.js departs from the Python tokenizers, beyond the tolerance: at a final Σ, a literal
// [SEP] and an overlong text. WordPiece uses Go's Unicode tables, which differ from Hugging Face's on several hundred rare
// characters.
//
// # On a GPU
//
// Each time ONNX Runtime's WebGPU provider loads a model, it must pass a check against the CPU on a small job. With
// "--device webgpu" it runs even on a software renderer.
//
//   - Loading, checking and compiling the shaders take time, so "--device cpu" is faster for a few texts. It may also be
//     faster for the generators and Whisper.
//   - Texts are embedded in padded batches, sorted by length. The last bits of an embedding therefore depend on the other
//     texts.
//   - The provider always takes the high-performance adapter, and cannot be told another. To choose a driver on Linux, set
//     VK_ICD_FILENAMES.
//
// In "lgos-sim bench gpu", --size is at most 256. It counts texts of 30 to 222 common words, or new tokens after a short
// prompt. The only job for Whisper is a spoken sentence of 2 s. The default sizes are 1 and 16, and also 256 for a model
// that "--kernel" names. The benchmark never downloads a model. Without "--kernel", it times those that are there, and
// lists the others. On a software renderer, the provider is timed only if "--device onnx-webgpu" names it.
//
// # Files
//
// An interrupted download resumes. Files are kept as FOLDER/OWNER/REPOSITORY/PATH. A build with "-tags lean" cannot
// download. HF_HUB_DOWNLOAD_TIMEOUT is the number of seconds without data before a request fails (30), and HTTPS_PROXY and
// NO_PROXY choose the proxy. "lgos-sim models fetch" replaces a damaged file.
//
// distilgpt2 follows no instructions, and takes about 1.4 GB to load. Spoken output uses Piper's voice
// en_US-ljspeech-medium (speech.voice, 64 MB).
//
// Another embedding model may have vectors of any length, and gets the default's download time. Texts are cut at 512
// tokens. The first use pins its commit and hashes in FOLDER/named/REVISION/OWNER/NAME/pins.json; delete that file's folder
// to follow a branch.
//
// A simulated node fetches only a manifest of hashes, and the process loads the weights once. In a plan, an embedding adds
// about 2 kB for each device profile and for its reference.
package models
