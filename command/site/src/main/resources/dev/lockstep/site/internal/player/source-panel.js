// Shows the PlusCal, the TLA+ and the Java of the last step side by side.

/** Matches a comment, a string or a keyword of either language. */
const SOURCE_TOKEN = /(\\\*.*|\/\/.*|"[^"\n]*"|\b(?:IF|THEN|ELSE|LET|IN|EXCEPT|UNCHANGED|CHOOSE|if|else|for|new|return|switch|case|when|private|public|static)\b)/;

function sourceFigure(caption, text) {
  const kind = (token) => (/^\w/.test(token) ? "keyword" : token.startsWith('"') ? "string" : "comment");
  return h("figure", {}, h("figcaption", {}, caption), h("pre", { tabindex: 0, role: "group", "aria-label": caption },
    text.split(SOURCE_TOKEN).map((part, at) => (at % 2 ? h("span", { class: kind(part) }, part) : part))));
}

class SourcePanel {
  constructor(source, wording) {
    this.source = source;
    this.wording = wording;
    this.java = new Map();
    this.element = h("div", { class: "play-source" });
  }

  /** Shows the source of a step, or nothing for null. The Java is loaded with the first step, and appears when it has arrived. */
  show(step) {
    this.step = step;
    this.loading ??= step && this.source.code().then((code) => {
      this.java = new Map(Object.entries(code));
      this.show(this.step);
    }, (error) => this.element.append(h("p", { class: "play-muted" }, "The Java cannot be shown. " + error.message)));
    const { algorithm, formula } = step ? this.wording.action(step) : {};
    const [method, text] = this.java.get(step?.action) ?? [];
    fill(this.element, algorithm ? sourceFigure("PlusCal", algorithm) : null, formula ? sourceFigure("TLA+", formula) : null, method && sourceFigure("Java: " + method, text.replace(/^\/\*\*[^]*?\*\/\s*/, "")));
  }
}
