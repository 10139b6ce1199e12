package dev.lockstep.cli.internal.output;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.util.List;
import org.junit.jupiter.api.Test;

final class JsonTextTest {

  @Test
  void a_document_is_printed_as_jackson_prints_it() throws Exception {
    ObjectNode document =
        (ObjectNode)
            new ObjectMapper()
                .readTree(
                    """
                    {"a": [], "b": {}, "c": [1, 2.5, null, true, {"d\\n": "é\\"\\u0001"}, [[]]],
                     "e": 123456789012345678901234567890, "f": 12345678901}
                    """);
    document.put("g", new BigDecimal("1E+3")).put("h", Double.NaN);
    assertThat(JsonText.of(document)).isEqualTo(document.toPrettyString());

    document.putPOJO("i", List.of("x"));
    assertThat(JsonText.of(document)).isEqualTo(document.toPrettyString());
  }
}
