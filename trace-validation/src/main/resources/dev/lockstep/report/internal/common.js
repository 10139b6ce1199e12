// Helpers that all reports share: DOM construction, number formatting and the embedded data.

const VERDICT = { holds: "good", violated: "bad", inconclusive: "unsure" };

/** Creates an element. String children become text nodes, so text from a log is never parsed as markup. */
function h(name, attributes, ...children) {
  const element = document.createElement(name);
  for (const [key, value] of Object.entries(attributes || {})) {
    if (key === "class") {
      element.className = value;
    } else if (key.startsWith("on")) {
      element.addEventListener(key.slice(2), value);
    } else if (value !== false && value !== null && value !== undefined) {
      element.setAttribute(key, value === true ? "" : String(value));
    }
  }
  element.append(...children.flat().filter((child) => child !== null && child !== undefined));
  return element;
}

/** Creates an SVG element. String children become text nodes. */
function svgElement(name, attributes, ...children) {
  const element = document.createElementNS("http://www.w3.org/2000/svg", name);
  Object.entries(attributes).forEach(([key, text]) => element.setAttribute(key, text));
  element.append(...children.flat());
  return element;
}

/** Replaces the children of an element, skipping those that are null or undefined. */
function fill(element, ...children) {
  element.replaceChildren(...children.flat().filter((child) => child !== null && child !== undefined));
}

/** Returns 12,345 for 12345. */
function figure(number) {
  return number.toLocaleString("en-US");
}

/** Returns "1 event" or "2 events". */
function count(number, one, many) {
  return figure(number) + " " + (number === 1 ? one : many || one + "s");
}

function data(id) {
  return JSON.parse(document.getElementById("data-" + id).textContent);
}

function badge(verdict) {
  return h("span", { class: "badge " + VERDICT[verdict] }, verdict);
}

/**
 * Returns the parts of a text, with each mention of a line of the log replaced by `link(line, words)`. A line that is followed by a column
 * or by "of" is in another file.
 */
function withLineLinks(text, link) {
  return text.split(/(\bline \d+\b(?!, col| of ))/).map((part, index) => (index % 2 ? link(Number(part.slice(5)), part) : part));
}
