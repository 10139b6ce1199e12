package dev.lockstep.site.internal.player;

import dev.lockstep.report.internal.ViewSettings;
import dev.lockstep.tlc.internal.spec.PackedFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The script and the style sheet of the player. Both include those of the state view. */
public final class PlayerAssets {

  static final String SCRIPT = "play.js";
  static final String STYLE = "play.css";

  private static final String COMMON_SCRIPT = "/dev/lockstep/report/internal/common.js";

  private static final List<String> OWN_SCRIPTS =
      List.of(
          "/dev/lockstep/site/stored-graph.js",
          "live-engine.js",
          "game.js",
          "wording.js",
          "controls.js",
          "exercise.js",
          "scheduler.js",
          "progress.js",
          "autoplay.js",
          "network-map.js",
          "announcements.js",
          "source-panel.js",
          "player.js",
          "page.js");

  private PlayerAssets() {}

  /** Returns the text of each file, by its path on the site. */
  public static Map<String, String> files() throws IOException {
    List<String> scripts = new ArrayList<>(List.of(COMMON_SCRIPT));
    scripts.addAll(ViewSettings.SCRIPTS);
    scripts.addAll(OWN_SCRIPTS);
    return Map.of(
        SCRIPT,
        "(() => {\n\"use strict\";\n" + joined(scripts) + "})();\n",
        STYLE,
        joined(ViewSettings.STYLES) + joined(List.of(STYLE)));
  }

  private static String joined(List<String> resources) throws IOException {
    StringBuilder text = new StringBuilder();
    for (String resource : resources) {
      text.append(PackedFile.text(PlayerAssets.class, resource)).append('\n');
    }
    return text.toString();
  }
}
