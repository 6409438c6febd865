package markup

import (
	"math"
	"strconv"
	"strings"
)

// The properties of CSS that change what a text says, its marks, or whether it is seen. Some stand for several.
const (
	display = iota
	visibility
	verticalAlign
	listStyle
	fontWeight
	fontStyle
	textDecoration
	content

	color // this and all below decide the sight
	fillColor
	background
	backgroundImage
	fontSize
	opacity
	position
	left
	top
	right
	bottom
	marginLeft
	marginTop
	textIndent
	width
	height
	maxWidth
	maxHeight
	padding // or a least size, which also keeps a box open
	overflow
	clip
	clipPath
	transform
	contentVisibility
	textEffect // shows the letters in any colour
	blending   // changes the colours in a way that is not computed here
	animation
	varies // no property of CSS: a rule that is not applied may set one of those above

	properties
)

var propertyByName = map[string]int{
	"display": display, "visibility": visibility, "vertical-align": verticalAlign, "list-style": listStyle, "list-style-type": listStyle,
	"font-weight": fontWeight, "font-style": fontStyle, "text-decoration": textDecoration, "text-decoration-line": textDecoration,
	"content": content, "color": color, "-webkit-text-fill-color": fillColor,
	"background": background, "background-color": background, "background-image": backgroundImage,
	"font-size": fontSize, "font": fontSize, "opacity": opacity, "position": position,
	"left": left, "top": top, "right": right, "bottom": bottom, "margin-left": marginLeft, "margin-top": marginTop, "text-indent": textIndent,
	"width": width, "height": height, "max-width": maxWidth, "max-height": maxHeight,
	"padding": padding, "padding-top": padding, "padding-bottom": padding, "min-height": padding, "min-width": padding,
	"overflow": overflow, "overflow-x": overflow, "overflow-y": overflow, "clip": clip, "clip-path": clipPath,
	"transform": transform, "content-visibility": contentVisibility,
	"text-shadow": textEffect, "-webkit-text-stroke": textEffect, "-webkit-text-stroke-width": textEffect,
	"background-clip": textEffect, "-webkit-background-clip": textEffect,
	"filter": blending, "mix-blend-mode": blending, "color-scheme": blending, "box-shadow": blending, "grid-area": blending,
	"animation": animation, "animation-name": animation, "-webkit-animation": animation,
}

type declaration struct {
	property  int
	value     string // in lower case, except that of content
	important bool
}

// declarationsOf returns the declarations in a block that concern the properties above.
func declarationsOf(block string) (all []declaration) {
	for block != "" {
		end := indexOutside(block, ";")
		name, value, _ := strings.Cut(block[:end], ":")
		block = block[min(end+1, len(block)):]
		name = strings.ToLower(strings.TrimSpace(name))
		property, known := propertyByName[name]
		if !known {
			continue
		}
		end = indexOutside(value, "!")
		d := declaration{property, strings.TrimSpace(value[:end]), end < len(value)}
		if property != content {
			d.value = strings.ToLower(d.value)
		}
		switch {
		case name == "font":
			d.value = sizeInFont(d.value)
		case property == padding && strings.Trim(d.value, "0 .pxtem%") == "", // it must not undo another of its names
			property == overflow && d.value == "visible" && name != "overflow",
			strings.HasSuffix(name, "background-clip") && d.value != "text",
			name == "box-shadow" && !strings.Contains(d.value, "inset"):
			continue
		}
		all = append(all, d)
	}
	return all
}

// sizeInFont returns the size in a value of the shorthand font.
func sizeInFont(value string) string {
	for word := range strings.FieldsSeq(value) {
		size, _, _ := strings.Cut(word, "/")
		_, valid := pixels(size)
		if valid && (size == "0" || number(size) == 0) { // a bare number is a weight
			return size
		}
	}
	return "medium"
}

// quantity splits a value into its number and its unit.
func quantity(value string) (n float64, unit string, valid bool) {
	unit = strings.TrimLeft(value, "+-.0123456789")
	if unit == value {
		return 0, "", false
	}
	n, err := strconv.ParseFloat(value[:len(value)-len(unit)], 64)
	return n, unit, err == nil
}

// pixels converts a length. It takes an em for 16 pixels, and a window or a container for 1,000.
func pixels(value string) (length float64, valid bool) {
	n, unit, valid := quantity(value)
	switch unit {
	case "", "px":
	case "pt":
		n *= 4.0 / 3
	case "em", "rem", "pc":
		n *= 16
	case "ex", "ch":
		n *= 8
	case "%", "vw", "vh":
		n *= 10
	case "mm":
		n *= 96 / 25.4
	case "cm":
		n *= 96 / 2.54
	case "in":
		n *= 96
	default:
		return 0, false
	}
	return math.Max(-1e7, math.Min(n, 1e7)), valid
}

// argumentsOf returns those of a function in a value, such as rect(0, 0, 0, 0), or nil.
func argumentsOf(value, function string) []string {
	_, rest, _ := strings.Cut(value, function+"(")
	arguments, _, _ := strings.Cut(rest, ")")
	return strings.Fields(strings.ReplaceAll(arguments, ",", " "))
}

// wordsOf splits a value at the spaces and commas that are in no string and no brackets.
func wordsOf(value string) (words []string) {
	for value != "" {
		end := indexOutside(value, " ,\t\r\n")
		if end > 0 {
			words = append(words, value[:end])
		}
		value = value[min(end+1, len(value)):]
	}
	return words
}
