// Turns the names and values of a spec into words for a reader who does not know TLA+.

const ABBREVIATIONS = { rcv: "receive", recv: "receive", msg: "message", req: "request", resp: "response" };

/** The length of the longest value that a caption shows in place of a parameter. */
const MAX_INSERTED_VALUE = 24;

/** Matches a word in quotes or between dollar signs, another backtick, or a single letter that is no English word, with an optional field. */
const PARAMETER = /`(\w+)[`']|\$(\S+)\$|`|(?<![\w.[-]|\w['’])([b-z])(?:\.(\w+))?(?![\w-]|\.\w)/g;

/** Returns "Become leader" for BecomeLeader, and "TM receive prepared" for TMRcvPrepared. A label such as t1 stays as it is. */
function inWords(name) {
  if (/^\p{L}{1,2}\d\w?$/u.test(name)) {
    return name;
  }
  const words = name.replace(/^.*!/, "").match(/\p{Lu}+(?!\p{Ll})|\p{Lu}?\p{Ll}+|\d+\p{Ll}?(?!\p{Ll})|\d+/gu) || [name];
  const text = words
    .map((word) => (/\p{Ll}/u.test(word) ? word.toLowerCase() : word))
    .map((word) => (Object.hasOwn(ABBREVIATIONS, word) ? ABBREVIATIONS[word] : word))
    .join(" ");
  return text[0].toUpperCase() + text.slice(1);
}

function shortened(text, length) {
  return text.length <= length ? text : text.slice(0, length - 1) + "…";
}

/** Describes the steps and changes of one spec. */
class Wording {
  /** `message(value)` returns the type and the endpoints of a message. */
  constructor(about, message) {
    this.about = about;
    this.message = message;
  }

  action(step) {
    const actions = this.about.actions || {};
    return Object.hasOwn(actions, step.action) ? actions[step.action] : { parameters: [], meaning: "" };
  }

  /** Returns the name of a step's action, without a prefix that only repeats its node: "Prepare" for RMPrepare(rm1). */
  name(step) {
    const [, prefix, rest] = step.action.match(/^(\p{Lu}{2,}|\p{Lu}\p{Ll}{3,})(\p{Lu}\p{Ll}.*)$/u) || [];
    return inWords(prefix && step.actor?.toLowerCase().replace(/\d+$/, "") === prefix.toLowerCase() ? rest : step.action);
  }

  /** Returns the arguments of a step with their parameters' names, except for its node, its message and the message's endpoints. */
  details(step) {
    const { parameters } = this.action(step);
    const actor = step.args.findIndex((value) => value.kind === "a" && unquoted(textOf(value)) === step.actor);
    const words = step.message ? this.message(step.message).split(" ") : [];
    const isEndpoint = (value) => value.kind === "a" && /^\D/.test(value.text) && words.slice(1).includes(unquoted(value.text));
    return step.args
      .map((value, index) => ({ name: parameters[index] || "", value }))
      .filter(({ value }, index) => index !== actor && !isEndpoint(value) && !(step.message && same(value, step.message)));
  }

  /** Returns arguments as "s2, prev = 0". A parameter such as `j` is named only if its value is a number, which would say nothing alone. */
  detailsText(details) {
    return details.map(({ name, value }) => ((name.length > 1 || (name && !/^\D/.test(textOf(value)))) && details.length > 1 ? name + " = " : "") + plainText(value, 80)).join(", ");
  }

  /** Returns the effects that distinguish a step from others with the same action and arguments. */
  outcome(step) {
    return shortened((step.outcome || []).map(({ name, value }) => `${name} becomes ${plainText(value)}`).join(", "), 160);
  }

  isLoss(step) {
    return Boolean(step.message) && step.kind === "loss";
  }

  /** Returns the word for a step that takes a message. If the spec has an action Deliver, then only that action is called so. */
  receipt(step) {
    return step.action !== "Deliver" && Object.hasOwn(this.about.actions || {}, "Deliver") ? "Receive" : "Deliver";
  }

  /** Returns "to s2" or "at s2" for a step whose message does not name the receiver, and otherwise an empty text. */
  receiver(step) {
    return !step.actor || step.fault || this.message(step.message).endsWith(step.actor)
      ? "" : (this.receipt(step) === "Deliver" ? "to " : "at ") + step.actor;
  }

  /** Returns a line such as "s1: Timeout" or "Deliver Vote s2 → s1". */
  title(step) {
    const details = [this.detailsText(this.details(step)), this.outcome(step)].filter(Boolean).join("; ");
    const suffix = details ? ` (${details})` : "";
    const message = step.message ? this.message(step.message) : "";
    if (this.isLoss(step)) {
      return `Lose ${message}${suffix}`;
    }
    if (step.message && step.actor && !step.fault) {
      return `${this.receipt(step)} ${message} ${this.receiver(step)}`.trimEnd() + suffix;
    }
    // A bare number would be confused with the number of the step.
    return (step.actor ? step.actor.replace(/^\d+$/, "node $&") + ": " : "") + this.name(step) + (message ? " " + message : "") + suffix;
  }

  /** Returns the step as the spec names it, such as "Timeout(s1)". */
  call(step) {
    const { parameters } = this.action(step);
    const args = step.args.map((value, index) => {
      const text = textOf(value);
      return text.length > 24 ? parameters[index] || "…" : text;
    });
    return step.action + (args.length ? `(${args.join(", ")})` : "");
  }

  /** Returns what a step does. Parameters such as `i` and `m.from` are replaced where their values are short. */
  meaning(step) {
    const { parameters, meaning } = this.action(step);
    // The comment describes the real action, which would contradict a step that only a twin can take.
    const text = step.forbidden ? "" : step.caption ?? meaning;
    const valueOf = (name, field) => {
      const argument = step.args[parameters.indexOf(name)];
      const value = field ? viewPart(argument, field) : argument;
      const fits = value && (value.kind === "a" || (plainText(value).length <= MAX_INSERTED_VALUE && !(step.message && same(value, step.message))));
      return fits ? plainText(value, MAX_INSERTED_VALUE) : undefined;
    };
    return text.replace(PARAMETER, (written, quoted, formula, letter, field) =>
      (letter ? valueOf(letter, field) ?? written : valueOf(quoted ?? formula) ?? quoted ?? formula ?? ""));
  }

  /** Returns the differences between two states, each as a text such as "role of s1: follower → candidate". */
  changes(before, after) {
    const change = (name, old, now) => `${name}: ${plainText(old, 60)} → ${plainText(now, 60)}`;
    return this.about.variables.flatMap((name, index) => {
      const [old, now] = [before[index], after[index]];
      if (same(old, now)) {
        return [];
      }
      if (old.kind === "s" && now.kind === "s") {
        const only = (one, other) => one.parts.filter((part) => !other.parts.some((candidate) => same(part, candidate)));
        return [["gains", only(now, old)], ["loses", only(old, now)]]
          .filter(([, parts]) => parts.length)
          .map(([verb, parts]) => `${name} ${verb} ${shortened(parts.map((part) => plainText(part)).join(", "), 120)}`);
      }
      if (old.names && now.names && old.names.join() === now.names.join()) {
        return now.names.flatMap((key, at) =>
          same(old.parts[at], now.parts[at]) ? [] : [change(`${name} of ${unquoted(key)}`, old.parts[at], now.parts[at])]);
      }
      return [change(name, old, now)];
    });
  }
}
