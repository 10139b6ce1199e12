// The site's search, which finds the entries that contain every word of the query. It runs on search.html, or in a dialog of another page.
// An entry is [address, title, title of the containing document or protocol, kind]. The class SearchIndex writes the index.
"use strict";

/** The scripts of the index and of the texts put their data here. */
const searchData = {};

(() => {
  const MAX_RESULTS = 60;
  const CONTEXT_LENGTH = 70;
  const EXACT_TITLE = 200;
  // A page comes before another page that is also known under its title, and before a section with that title. A
  // protocol's own page comes first, and the pages with its checks and results come last.
  const WEIGHTS = { protocol: 1.4, page: 1.3, name: 1.15, part: 1, detail: 0.3 };
  const root = document.currentScript.src;
  const field = document.querySelector("input#query");
  const count = field.nextElementSibling;
  const results = count.nextElementSibling;
  const loads = new Map();
  let index;

  /** Loads a script of the site once, and returns the data that it leaves under `key`. */
  function load(file, key) {
    if (!loads.has(key)) {
      loads.set(key, new Promise((resolve, onerror) => document.head.append(
        Object.assign(document.createElement("script"), { src: new URL(file, root), onload: () => resolve(searchData[key]), onerror }))));
    }
    return loads.get(key);
  }

  /** Reduces a title or a query to a form in which "The two generals" equals "two-generals", and "write" equals "writes". */
  function term(text) {
    return text.toLowerCase().replace(/\(.*\)/, "").replace(/['’]/g, "").replace(/-/g, " ").trim().replace(/^(the|an?) |s$/g, "");
  }

  /** Returns "elect" for "elections", "elected" and "electing". */
  function stem(word) {
    return word.replace(/(?<=\p{L}{3})s$/u, "").replace(/(?<=\p{L}{4})(ion|ing|ed|e)$/u, "");
  }

  /** Returns the index of a word in a text, or -1. A number must stand alone: 8 does not match x86, 580 or 1.8. */
  function indexOfWord(text, word) {
    return /^\d+$/.test(word) ? text.search(new RegExp(`(?<!\\d[.,]?)${word}(?![.,]?\\d)`)) : text.indexOf(word);
  }

  /** Scores the entries that contain a word or a phrase, as BM25 does. Another form of the word counts less, and a longer word much less. */
  function scoresOf(word) {
    const base = stem(word);
    const weights = new Map();
    for (const other of index.words) {
      if (indexOfWord(other, base) >= 0 && other.includes(" ") === word.includes(" ")) {
        const likeness = other === word ? 1 : stem(other) === base ? 0.8 : other.startsWith(word) ? 0.3 : other.includes(word) ? 0.1 : 0;
        let entry = 0;
        for (const number of likeness ? index.terms[other] : []) {
          entry += number >> 4;
          weights.set(entry, (weights.get(entry) ?? 0) + likeness * (number & 15));
        }
      }
    }
    const rarity = Math.log(1 + index.entries.length / weights.size);
    return new Map([...weights].map(([entry, weight]) => [entry, (rarity * weight) / (weight + 3)]));
  }

  /** Returns the numbers of the matching entries, best first, with only the best entry for each address. */
  function find(words) {
    const wanted = term(field.value);
    const ofWords = words.map(scoresOf);
    const ofPhrases = words.slice(1).map((word, at) => scoresOf(`${words[at]} ${word}`));
    const found = index.entries.map(([address, , , kind], entry) => {
      const isMatch = ofWords.every((scores) => scores.has(entry));
      const score = isMatch ? [...ofWords, ...ofPhrases].reduce((sum, scores) => sum + (scores.get(entry) ?? 0), 0) : 0;
      return { entry, address, kind, score };
    });
    const homeOf = ({ address }) => address.replace(/#.*/, "").replace(/^(specs\/[^/]+\/[^/]+)\/.*/, "$1/index.html");
    // A protocol is about a subject if several entries in its folder are, whether or not its first paragraph names the subject.
    const inFolder = Map.groupBy(found.filter(({ score }) => score > 0), homeOf);
    const credit = (address) => (inFolder.get(address) ?? []).map(({ score }) => score).sort((one, other) => other - one)
      .reduce((sum, score, rank) => sum + (0.4 * score) / (rank + 1) ** 1.5, 0);
    // Exact titles differ only in their weights, so that the spelling of the query does not change their order. Otherwise, a page
    // counts more if many documents link to it.
    const rankOf = ({ entry, address, kind, score }) => WEIGHTS[kind] * (wanted && index.titles[entry] === wanted ? EXACT_TITLE
      : (kind === "protocol" ? score / 2 + credit(address) : score) * (1 + (index.links[address.split("#")[0]] ?? 0)) ** 0.2);
    const byRank = (one, other) => other.rank - one.rank;
    const seen = new Set();
    const ranked = found.map((each) => ({ ...each, rank: rankOf(each) })).filter(({ rank }) => rank > 0).sort(byRank)
      .filter(({ address }) => !seen.has(address) && seen.add(address));
    // Each further result from one protocol or document counts less, so that it does not crowd out the others.
    Map.groupBy(ranked, homeOf).forEach((group) => group.forEach((each, place) => (each.rank /= Math.sqrt(place + 1))));
    return ranked.sort(byRank).map(({ entry }) => entry);
  }

  /** Returns the index of the next space, so that an excerpt consists of whole words. */
  function nextSpace(text, from) {
    const at = text.indexOf(" ", from);
    return at < 0 ? text.length : at;
  }

  /**
   * Returns the text around the whole query, or else around the first matching word, with all words of the query
   * highlighted. The text is inserted as text nodes, and never as HTML.
   */
  function excerpt(text, words) {
    const small = text.toLowerCase();
    const together = indexOfWord(small, words.join(" "));
    const first = together >= 0 ? together
      : Math.min(...words.map((word) => indexOfWord(small, word)).filter((at) => at >= 0), text.length);
    const from = first === text.length || first <= CONTEXT_LENGTH ? 0
      : Math.min(first, nextSpace(text, first - CONTEXT_LENGTH) + 1);
    const to = nextSpace(text, from + 3 * CONTEXT_LENGTH);
    const part = (from ? "… " : "") + text.slice(from, to) + (to < text.length ? " …" : "");
    const line = document.createElement("p");
    let rest = part;
    while (rest) {
      const next = words.map((word) => [indexOfWord(rest.toLowerCase(), word), word.length]).filter(([at]) => at >= 0)
        .sort(([one], [other]) => one - other)[0];
      if (!next) {
        break;
      }
      const mark = document.createElement("mark");
      mark.textContent = rest.slice(next[0], next[0] + next[1]);
      line.append(rest.slice(0, next[0]), mark);
      rest = rest.slice(next[0] + next[1]);
    }
    line.append(rest);
    return line;
  }

  function queryWords() {
    return field.value.toLowerCase().match(/[\p{L}\d]+(?:(?<=\d)[.,]\d+)*/gu) ?? [];
  }

  const excerpts = new IntersectionObserver((changes) => changes.filter((change) => change.isIntersecting).forEach(async ({ target }) => {
    const file = Math.floor(target.dataset.entry / index.textsPerFile);
    const texts = await load(`search/${file}.js`, file);
    target.replaceWith(excerpt(texts[target.dataset.entry % index.textsPerFile], queryWords()));
  }), { rootMargin: "200px" });

  function show() {
    const words = queryWords();
    const found = words.length && index ? find(words) : [];
    count.textContent = !words.length ? "" : !index ? "Loading the index…" : found.length > MAX_RESULTS ? `${MAX_RESULTS} of ${found.length} results`
      : found.length === 1 ? "1 result" : found.length ? `${found.length} results` : "No entry contains all of these words.";
    excerpts.disconnect();
    results.replaceChildren(...found.slice(0, MAX_RESULTS).map((entry) => {
      const [address, title, of, kind] = index.entries[entry];
      const [item, link, where, text] = ["li", "a", "span", "p"].map((name) => document.createElement(name));
      link.href = new URL(address, root);
      link.textContent = kind === "name" ? of : title;
      where.textContent = kind === "name" ? title : of;
      text.dataset.entry = entry;
      excerpts.observe(text);
      item.append(link, " ", where, text);
      return item;
    }));
    if (!field.closest("dialog")) {
      history.replaceState(null, "", field.value ? "#" + encodeURIComponent(field.value) : location.pathname);
    }
  }

  async function loadIndex() {
    const bytes = Uint8Array.from(atob(await load("search-index.js", "index")), (character) => character.charCodeAt(0));
    const json = await new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"))).json();
    index = { ...json, words: Object.keys(json.terms), titles: json.entries.map(([, title]) => term(title)) };
    show();
  }

  /** The arrow keys move the focus from the search field through the results and back. */
  document.addEventListener("keydown", (event) => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    const targets = [field, ...results.querySelectorAll("a")];
    const at = targets.indexOf(document.activeElement);
    if (step && at >= 0 && targets[at + step]) {
      targets[at + step].focus();
      event.preventDefault();
    } else if (event.key === "Enter" && at === 0 && targets[1]) {
      targets[1].click();
    }
  });
  field.addEventListener("input", show);
  if (!field.closest("dialog")) {
    field.value ||= new URLSearchParams("query=" + location.hash.slice(1)).get("query");
    field.focus();
  }
  show();
  loadIndex().catch(() => (count.textContent = "The index cannot be loaded. Reload the page to try again."));
})();
