package example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.*;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;

/** Serves a lock over TCP, one request at a time, and keeps it in a file. It has one bug. */
public class LockServer {
  static final int PORT = 7000;
  static final int TIMEOUT_MILLIS = 500;

  private final Path file = Path.of("lock.txt");
  private final LocalLock lock = new LocalLock();

  public static void main(String[] args) throws IOException {
    new LockServer().serve();
  }

  private void serve() throws IOException {
    if (Files.exists(file)) {
      String[] saved = Files.readString(file, UTF_8).split(",", -1);
      lock.holder = saved[0].strip();
      lock.token += Integer.parseInt(saved[1].strip());
    }
    try (var server = new ServerSocket(PORT)) {
      while (true) {
        try (Socket socket = server.accept()) {
          socket.setSoTimeout(TIMEOUT_MILLIS);
          var in = new DataInputStream(socket.getInputStream());
          Object result = apply(in.readUTF(), in.readUTF());
          save();
          new DataOutputStream(socket.getOutputStream()).writeUTF(String.valueOf(result));
        } catch (IOException e) {
          IO.println("A request has failed: " + e);
        }
      }
    }
  }

  private Object apply(String operation, String client) {
    return switch (operation) {
      case "acquire" -> lock.acquire(client);
      case "release" -> lock.release(client);
      default -> lock.newest();
    };
  }

  /** Overwrites the file in place. The text has a fixed length, and fits into one sector. */
  private void save() throws IOException {
    Files.writeString(file, "%20s,%11d".formatted(lock.holder, lock.token), CREATE, WRITE);
  }
}
