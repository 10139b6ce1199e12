// Says what a run means: the announcements that hold now, and the requests and answers so far.

/** The sentences about a run. This class does not touch the page. */
class Story {
  constructor(about, wording, links) {
    this.about = about;
    this.wording = wording;
    this.links = links;
  }

  /** Returns the instances of the rules of some kinds, each with its sentence. */
  sentences(position, ...kinds) {
    return instancesOf(this.about, position, ...kinds).filter(({ rule, cut }) => !rule.cut || this.links.severs(cut)).map((instance) => ({
      ...instance,
      tone: instance.rule.as,
      text: instance.rule.say.split("`").map((part, at) => (at % 2 ? plainText(instance.values[(at - 1) / 2]) : part)).join(""),
    }));
  }

  /** Returns the answers that a move gives: those of its step, and those that became true with it. */
  answers(before, { step, position }) {
    const earlier = this.sentences(before.position, "answer");
    return [
      ...earlier.filter(({ rule, args }) => rule.step && !step.idle && isStepOf(rule, args, step)),
      ...this.sentences(position, "answer").filter(({ rule, text }) => !rule.step && !earlier.some((old) => old.text === text)),
    ];
  }

  /** Returns the requests and answers of a run. A read is stale if a client had seen its version replaced before it began. */
  events(moves) {
    const events = [];
    // Version 0 is the initial value. Others are ordered by the times of their operations, because a later write may get a lower number.
    const firstAnswer = (version) => events.find((event) => event.version.join() === version.join());
    const replaces = (later, earlier) => later[0] > 0 && (earlier[0] === 0 || firstAnswer(earlier)?.at < firstAnswer(later).began);
    for (let at = 1; at < moves.length; at++) {
      const { step } = moves[at];
      const answers = (moves[at].answers ??= this.answers(moves[at - 1], moves[at]));
      if (this.about.play.requests?.includes(step.action) && answers.length === 0) {
        events.push({ at, actor: step.actor, action: step.action, tone: "request", text: this.wording.title(step), version: [] });
      }
      for (const answer of answers) {
        const version = answer.version.map((value) => Number(value.text));
        const request = events.findLast((event) => event.tone === "request" && event.actor === step.actor);
        const newer = request?.action === "Read" && events.findLast((event) => event.at < request.at && replaces(event.version, version));
        const text = newer ? `Stale read: ${answer.text} A client had seen a later write in step ${newer.at}, before this read began.` : answer.text;
        events.push({ at, began: request?.at, version, text, tone: newer ? "bad" : "answer" });
      }
    }
    return events;
  }

  /** Returns the announcements at the end of a run. A rule with `keep` states a fact about the past, which the state may have forgotten. */
  banners(moves) {
    const kinds = ["good", "bad", "note"];
    const now = this.sentences(moves.at(-1).position, ...kinds);
    const kept = moves.flatMap((move) => (move.kept ??= this.sentences(move.position, ...kinds).filter(({ rule }) => rule.keep)));
    const numbers = ({ version }) => version.map((value) => Number(value.text));
    const banners = (this.about.play.rules ?? []).flatMap((rule) => (rule.keep
      ? kept.filter((each) => each.rule === rule).sort((one, other) => compareNumbers(numbers(one), numbers(other))).slice(-1)
      : now.filter((each) => each.rule === rule)));
    return [...new Map([...banners, ...this.cuts(moves.at(-1).position)].map((banner) => [banner.text, banner])).values()];
  }

  /** Returns an announcement about the cut links, if there are any: what waits for them, and what the protocol assumes of its network. */
  cuts({ steps, plan }) {
    const { links } = this;
    if (links.cut.size === 0) {
      return [];
    }
    const lead = links.cutOffNode ? `Cut off: ${links.cutOffNode} can reach no other node.` : `Cut: no message passes between ${[...links.cut].join(", or between ")}.`;
    // The steps do not tell how many messages wait, because only the first message of an ordered channel has one.
    const waiting = steps.some((step) => step.message && links.blocks(step) && [...plan.urgent, ...plan.background].includes(step.id)) && "At least one message waits.";
    const limit = this.about.guessesActors && "The spec declares no routes, so a message still arrives if the page cannot tell its link.";
    return [{ tone: "note", text: [lead, waiting, limit, this.about.play.assumes].filter(Boolean).join(" ") }];
  }
}

class Announcements extends Story {
  constructor(about, wording, links) {
    super(about, wording, links);
    this.current = h("ul", { class: "play-news" });
    this.clients = h("ol", { class: "play-clients", tabindex: 0 });
    this.clientSection = h("section", {}, h("h3", {}, "Requests and answers"), this.clients);
    this.element = h("div", { class: "play-story" + (about.play.rules ? " has-rules" : "") }, this.current, this.clientSection);
  }

  /** Shows a run. Sets `headline` to the words before the colon of the first bad announcement or of a cut, and `fresh` to the new sentences. */
  show(moves) {
    const events = this.events(moves);
    const [now, before] = [moves, moves.slice(0, -1)].map((run) => (run.length ? this.banners(run) : []));
    const news = [...events.filter(({ tone }) => tone === "bad").slice(-1), ...now];
    const cut = this.links.cut.size > 0 ? now.at(-1) : undefined;
    this.headline = (news.find(({ tone }) => tone === "bad") ?? cut)?.text.split(":")[0];
    this.fresh = [...now.filter(({ text }) => !before.some((old) => old.text === text)), ...events.filter(({ at }) => at === moves.length - 1)].map(({ text }) => text);
    fill(this.current, news.map(({ tone, text }) => {
      const end = text.indexOf(":") + 1;
      return h("li", { class: tone }, h("strong", {}, text.slice(0, end)), text.slice(end));
    }));
    this.clientSection.hidden = events.length === 0;
    fill(this.clients, events.map(({ at, tone, text }) => h("li", { class: tone }, h("span", { class: "play-muted" }, String(at)), h("span", {}, text))));
    this.clients.scrollTop = this.clients.scrollHeight;
  }
}
