package example;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/** A client of the {@link LockServer} on a host. It opens a connection for each request. */
record RemoteLock(String host) implements Lock {
  @Override
  public Integer acquire(String client) {
    String token = send("acquire", client);
    return token.equals("null") ? null : Integer.valueOf(token);
  }

  @Override
  public boolean release(String client) {
    return Boolean.parseBoolean(send("release", client));
  }

  @Override
  public int newest() {
    return Integer.parseInt(send("newest", ""));
  }

  private String send(String operation, String client) {
    try (var socket = new Socket()) {
      socket.connect(new InetSocketAddress(host, LockServer.PORT), LockServer.TIMEOUT_MILLIS);
      socket.setSoTimeout(LockServer.TIMEOUT_MILLIS);
      var out = new DataOutputStream(socket.getOutputStream());
      out.writeUTF(operation);
      out.writeUTF(client);
      return new DataInputStream(socket.getInputStream()).readUTF();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
