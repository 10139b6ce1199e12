// Puts a player into the element with the class "playground". Its `data-place` says which page this is: "article" for a protocol's page,
// "front" for the front page, "page" for play.html, and "live" for the page of `lockstep explore`. The address holds NAME/RUN, of which
// both parts are optional. It is the fragment, except on a page with a text, whose headings need the fragment: there it follows "?run=".

/** The time between two questions whether a user's spec has changed. */
const FOLLOW_MILLIS = 1000;

const playground = document.querySelector(".playground");

/** Returns a run as a text such as "0.k3f9.a81c,cut=s1:s2,undone=77x2", which needs no quotes in a shell. */
function runText({ path, cuts, undone = [], isSolution }) {
  return [pathText(path), ...cuts.map((link) => "cut=" + link.split(" and ").map(encodeURIComponent).join(":")),
    undone.length && "undone=" + pathText(undone), isSolution && "solution"].filter(Boolean).join(",");
}

/** Returns the run that a text describes, or null for no text. Only the player can tell whether the run is valid. */
function parseRun(text) {
  if (!text) {
    return null;
  }
  const [path, ...rest] = text.split(",");
  const options = new URLSearchParams(rest.join("&").replaceAll(":", " and "));
  return { path: parsePath(path), cuts: options.getAll("cut"), undone: options.get("undone")?.split("."), isSolution: options.has("solution") };
}

/** Returns the name and the run in the address. The titles of its steps are known if this entry of the browser's history has shown them. */
function readAddress(text = location.hash.slice(1)) {
  const [name, run] = text.split("/");
  return { name, run: run ? { ...parseRun(run), titles: history.state } : null };
}

function writeAddress(address, { titles }) {
  try {
    history.replaceState(titles, "", address);
  } catch {
    // Some browsers limit how often a page may do this. The button "Link" still works.
  }
}

function addressOf(page, fragment) {
  const address = new URL(page, location.href);
  address.hash = fragment;
  return address.href;
}

function aboutLine({ title, bounds }, ...more) {
  return h("p", { class: "play-about" }, title ? h("strong", {}, title) : null, " ", bounds, " ", more);
}

function notice(text) {
  return h("p", { class: "play-notice", role: "alert" }, text);
}

/** Returns a player for a stored graph. `game` has the `name`, `graph` and `command` that the site wrote into the page. */
async function storedPlayer(game, moved) {
  const source = await (game.graph.endsWith("/") ? LiveEngine.connect(game.graph) : StoredGraph.load(game.graph));
  const fragment = (run) => `${game.name}/${runText(run)}`;
  return new Player(source, {
    linkTo: (run) => addressOf(playground.dataset.page ?? "play.html", fragment(run)),
    commandFor: (run) => `${game.command} --start ${runText(run)}`,
    moved: (run) => moved(fragment(run), run),
  });
}

async function startInArticle() {
  fill(playground, h("p", { class: "play-about" }, "Loading…"));
  try {
    const { page, name, place } = playground.dataset;
    const text = location.search.match(/[?&]run=([^&]*)/)?.[1] ?? name;
    const more = h("a", { href: `${page}#${text}` }, "All playgrounds and exercises");
    const player = await storedPlayer(playground.dataset, (fragment, run) => {
      more.href = `${page}#${fragment}`;
      // Going back to an earlier heading of this page must not bring back an earlier run.
      window.onpopstate = () => writeAddress(`?run=${fragment}${location.hash}`, run);
      window.onpopstate();
    });
    // The text of the page follows, so the details must not push it far down.
    player.details.open = false;
    fill(playground, aboutLine(player.about, more), player.element);
    const { run } = readAddress(text);
    await player.open(run);
    if (place === "front" && !run && !matchMedia("(prefers-reduced-motion)").matches) {
      await player.run(() => player.autoplay.resume(false));
    }
  } catch (error) {
    fill(playground, notice(error.message));
  }
}

function startOnPage() {
  const links = [...document.querySelectorAll(".play-games a")];
  let latest = 0;
  const open = async () => {
    const turn = ++latest;
    const { name, run } = readAddress();
    const named = links.find((link) => link.dataset.name === name);
    const link = named || links[0];
    links.forEach((other) => (other === link ? other.setAttribute("aria-current", "page") : other.removeAttribute("aria-current")));
    fill(playground, h("p", { class: "play-about" }, "Loading…"));
    try {
      const player = await storedPlayer(link.dataset, (fragment, now) => turn === latest && writeAddress("#" + fragment, now));
      if (turn === latest) {
        fill(playground,
          name && !named ? notice(`The link names “${shortened(name, 60)}”, which this page does not have. This is “${link.textContent}” instead.`) : null,
          aboutLine({ bounds: player.about.bounds }),
          player.element);
        await player.open(named && run);
      }
    } catch (error) {
      fill(playground, notice(error.message));
    }
  };
  addEventListener("hashchange", open);
  open();
}

async function openLive() {
  try {
    const engine = await LiveEngine.connect();
    const { exercise, name, start, startText } = engine.about;
    const fragment = (run) => `${exercise ? "exercise:" + exercise.twin : name}/${runText(run)}`;
    const player = new Player(engine, {
      linkTo: (run) => addressOf("", fragment(run)),
      commandFor: () => null,
      moved: (run) => player.element.isConnected && writeAddress("#" + fragment(run), run),
    });
    fill(playground, aboutLine({ bounds: player.about.bounds }), player.element);
    await player.open(readAddress().run ?? (start && { ...parseRun(startText), path: start }));
  } catch (error) {
    fill(playground, notice(error.message));
  }
}

/** Opens the page, and opens it again whenever the files of a user's spec have a new version. Other specs have no version. */
async function startLive() {
  addEventListener("hashchange", openLive);
  const engine = new LiveEngine();
  let shown;
  do {
    const version = await engine.ask("version").catch(() => shown ?? null);
    if (version !== shown) {
      fill(playground, h("p", { class: "play-about" }, shown ? "The files have changed. Loading…" : "Loading…"));
      shown = version;
      await openLive();
    }
    await new Promise((resolve) => setTimeout(resolve, FOLLOW_MILLIS));
  } while (shown !== "");
}

// The link that skips the navigation would otherwise replace the fragment, and with it the run.
document.querySelector(".skip").addEventListener("click", (event) => {
  event.preventDefault();
  document.getElementById("main").focus();
});

({ article: startInArticle, front: startInArticle, page: startOnPage, live: startLive })[playground.dataset.place]();
