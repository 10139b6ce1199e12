// The buttons and the clock of Play.

/** The time between two steps at normal speed. */
const STEP_MILLIS = 650;

/** The time for which Play rests at its goal, at any speed, so that the reader can read the caption. */
const GOAL_MILLIS = 3000;

class Autoplay extends Play {
  constructor(player) {
    super(player.game, player.map);
    this.player = player;
    this.progress = new Progress(this, player.announcements);
    this.toggle = playButton("Play", () => (this.isOn ? player.run(() => this.pause()) : this.start(false)), "primary play-toggle");
    this.request = player.about.play.requests && playButton("Send a request", () => this.start(true));
    this.speed = h("select", { "aria-label": "Speed" }, [0.5, 1, 2, 8].map((value) => h("option", { value, selected: value === 1 }, value + "×")));
    this.controls = [this.toggle, this.request, player.about.hasNormalRun ? playButton("Normal run", () => this.playNormalRun()) : null, this.speed];
  }

  start(withRequest) {
    this.player.run(() => this.switchOn(withRequest));
  }

  playNormalRun() {
    this.player.run(async () => {
      this.script = this.normalRun ??= await this.game.source.normalRun();
      await this.game.start(0);
      this.player.map.cut.clear();
      await this.switchOn(false);
    });
  }

  switchOn(withRequest) {
    // Play also tries a request of its own accord, and need not report if that fails.
    this.isRequestOfReader = withRequest;
    if (!this.isOn) {
      this.player.screen.scrollIntoView({ block: this.player.isNarrow ? "start" : "nearest" });
    }
    return this.resume(withRequest);
  }

  /** Prepares the next step. The player calls this after each change. Returns a notice if Play cannot go on. */
  proceed() {
    clearTimeout(this.timer);
    const { player } = this;
    const step = this.next();
    const notice = step?.status === "unstored" ? player.describeObstacle(step)
      : !step && this.wantsRequest && this.isRequestOfReader ? ["unsure", h("p", {}, "No request is possible in this state.")] : null;
    this.wantsRequest &&= Boolean(step);
    if (step?.status === "unstored") {
      this.pause();
    }
    player.element.dataset.play = !this.isOn ? "paused" : step ? "running" : "waiting";
    this.toggle.textContent = this.isOn ? "Pause" : "Play";
    if (this.isOn && step) {
      const millis = this.isAtGoal && this.game.at > 0 && !this.wantsRequest ? GOAL_MILLIS : STEP_MILLIS / Number(this.speed.value);
      player.map.deliver(step, millis);
      this.takeLater(step, millis);
    }
    return notice;
  }

  takeLater(step, millis) {
    const { player } = this;
    this.timer = setTimeout(() => {
      // A step replaces the buttons, so it waits while the reader presses one or reads a menu.
      if (player.isBusy || player.element.querySelector("button:active, .play-wire:active, :popover-open")) {
        this.takeLater(step, millis);
      } else if (player.element.isConnected) {
        player.run(() => this.take(step));
      }
    }, millis);
  }

  /** Returns a sentence for the caption, or an empty text. */
  describe() {
    const { at } = this.game;
    if (this.followsScript && at > 0) {
      return this.script[at - 1].comment.replaceAll("`", "") + (at === this.script.length ? " The normal run ends here." : "");
    }
    return this.progress.describe();
  }
}
