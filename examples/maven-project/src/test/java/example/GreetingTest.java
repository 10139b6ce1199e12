package example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.durable.jdbc.Durable;
import java.nio.file.Path;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GreetingTest {

  @Test
  void a_greeting_is_made_once_and_then_remembered(@TempDir Path folder) throws Exception {
    DataSource database = Durable.sqlite(folder.resolve("greetings.db"));
    assertEquals("Hello, Ada!", Greeting.greet(database, "first", "Ada"));
    assertEquals("Hello, Ada!", Greeting.greet(database, "first", "Ada"));
  }
}
