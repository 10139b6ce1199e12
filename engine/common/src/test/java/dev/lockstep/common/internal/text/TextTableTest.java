package dev.lockstep.common.internal.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class TextTableTest {

  @Test
  void text_is_aligned_left_and_numbers_are_aligned_right() {
    TextTable table =
        new TextTable("model", "states", "verdict").row("small", 34, "holds").row("n", 1234567, "");

    assertThat(table.render(2, TextStyle.PLAIN))
        .isEqualTo(
            """
              model     states  verdict
              small         34  holds
              n      1,234,567
            """);
  }

  @Test
  void colour_codes_do_not_affect_column_widths() {
    String coloured =
        new TextTable("a", "b").row(TextStyle.COLOURED.bad("no"), "x").render(0, TextStyle.PLAIN);

    assertThat(coloured.replaceAll("\u001B\\[[0-9;]*m", ""))
        .isEqualTo(new TextTable("a", "b").row("no", "x").render(0, TextStyle.PLAIN));
  }

  @Test
  void a_single_text_cell_makes_its_column_left_aligned() {
    assertThat(new TextTable("n").row(5).row("none").render(0, TextStyle.PLAIN))
        .isEqualTo("n\n5\nnone\n");
  }

  @Test
  void a_row_of_the_wrong_length_is_rejected() {
    assertThatThrownBy(() -> new TextTable("a", "b").row("only one"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("1 cells")
        .hasMessageContaining("2 columns");
  }
}
