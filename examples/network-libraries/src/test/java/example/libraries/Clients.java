package example.libraries;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.core5.http.io.entity.EntityUtils;
import org.apache.hc.core5.http.io.entity.StringEntity;

/** Reaches the store of a host with each library. */
final class Clients {
  private Clients() {}

  static Keys jdk(String host) {
    return (key, value) -> {
      var connection = (HttpURLConnection) URI.create(uri(host, key)).toURL().openConnection();
      // A blocking socket ignores the interrupt by which the test bed ends a late call.
      connection.setConnectTimeout(1_000);
      connection.setReadTimeout(1_000);
      connection.setDoOutput(true);
      connection.setRequestProperty("Content-Type", "text/plain");
      connection.getOutputStream().write(value.getBytes(UTF_8));
      try (InputStream reply = connection.getInputStream()) {
        return new String(reply.readAllBytes(), UTF_8);
      }
    };
  }

  static Keys okHttp(String host) {
    var client = new OkHttpClient();
    return (key, value) -> {
      RequestBody body = RequestBody.create(value.getBytes(UTF_8));
      Request request = new Request.Builder().url(uri(host, key)).post(body).build();
      try (Response response = client.newCall(request).execute()) {
        if (!response.isSuccessful()) {
          throw new IOException(response.toString());
        }
        return response.body().string();
      }
    };
  }

  static Keys apache(String host) {
    CloseableHttpClient client = HttpClients.createDefault();
    return (key, value) -> {
      var request = new HttpPost(uri(host, key));
      request.setEntity(new StringEntity(value));
      return client.execute(
          request,
          response -> {
            if (response.getCode() != 200) {
              throw new IOException(response.toString());
            }
            return EntityUtils.toString(response.getEntity());
          });
    };
  }

  private static String uri(String host, String key) {
    return "http://" + host + ":" + Servers.PORT + "/" + key;
  }
}
