// The script of every page. It switches between the light and dark themes (which reports share), scrolls state
// graphs to their initial state, and opens the search when "/" is pressed.
"use strict";

(() => {
  const THEMES = ["auto", "light", "dark"];

  function remembered() {
    try {
      return localStorage.getItem("lockstep-theme");
    } catch (ignored) {
      return null; // A page that is opened from a file may have no local storage.
    }
  }

  let theme = THEMES.includes(remembered()) ? remembered() : "auto";

  function apply() {
    if (theme === "auto") {
      delete document.documentElement.dataset.theme;
    } else {
      document.documentElement.dataset.theme = theme;
    }
  }

  apply(); // Apply the theme before anything is drawn.

  document.addEventListener("DOMContentLoaded", () => {
    const button = document.getElementById("theme");
    const say = () => {
      button.textContent = "Theme: " + theme;
    };
    say();
    button.hidden = false;
    button.addEventListener("click", () => {
      theme = THEMES[(THEMES.indexOf(theme) + 1) % THEMES.length];
      apply();
      say();
      try {
        localStorage.setItem("lockstep-theme", theme);
      } catch (ignored) {
        // Without local storage, the choice lasts only until the page is closed.
      }
    });
  });

  // On a narrow screen, the top left corner of a graph is empty, so scroll to its initial state.
  document.addEventListener("DOMContentLoaded", () => {
    for (const graph of document.querySelectorAll(".graph")) {
      const state = graph.querySelector(".initial").getBoundingClientRect();
      const frame = graph.parentElement.getBoundingClientRect();
      graph.parentElement.scrollLeft += (state.left + state.right - frame.left - frame.right) / 2;
    }
  });

  /** Returns a dialog with the search. On the way to the page of the search, the keys that are pressed meanwhile would be lost. */
  function searchDialog(page) {
    const dialog = Object.assign(document.createElement("dialog"), { className: "search", ariaLabel: "Search", closedBy: "any" });
    dialog.innerHTML = `<input type="search" id="query" aria-label="Search all pages" placeholder="An action, a property, a word" autocomplete="off">
      <p role="status"></p><ol class="results"></ol>`;
    dialog.addEventListener("click", (event) => event.target.closest("a") && dialog.close());
    document.body.append(dialog, Object.assign(document.createElement("script"), { src: new URL("search.js", page) }));
    return dialog;
  }

  document.addEventListener("keydown", (event) => {
    const search = document.getElementById("search-link");
    if (search && event.key === "/" && !event.ctrlKey && !event.metaKey && !event.altKey && !(event.target instanceof HTMLInputElement)) {
      event.preventDefault();
      const field = document.querySelector("input#query") ?? searchDialog(search.href).firstChild;
      field.closest("dialog")?.showModal();
      field.focus();
      field.select();
    }
  });
})();
