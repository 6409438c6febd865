package meaning

import "testing"

func TestIsEnglish(t *testing.T) {
	for text, want := range map[string]bool{
		"Thanks!": true, "Server is down": true, "Ann, can you review the budget by Friday?": true, "I don’t know why Łukasz left": true,
		"": false, "42?": false, "Рад вас снова видеть": false, "明天下午开会": false, "Was will er in Berlin?": false,
		"No me gusta a mí": false, "Is dat zo? We gaan": false, "Merci pour la recette": false,
		"Das Meeting wurde leider auf nächste Woche verschoben": false, "Спасибо, check я сделаю завтра утром": false,
	} {
		if IsEnglish(text) != want {
			t.Errorf("IsEnglish(%q) is %v", text, !want)
		}
	}
}
