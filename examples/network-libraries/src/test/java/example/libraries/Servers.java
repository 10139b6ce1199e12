package example.libraries;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.Executors;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.Callback;

/** Serves a store with each library, on the address of a host and otherwise with its defaults. */
final class Servers {
  static final int PORT = 8080;

  private Servers() {}

  static void jdk(String host, Keys keys) throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress(host, PORT), 0);
    server.setExecutor(Executors.newCachedThreadPool());
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            String key = exchange.getRequestURI().getPath().substring(1);
            String value = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            byte[] reply = keys.exchange(key, value).getBytes(UTF_8);
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(reply);
          } catch (Exception e) {
            throw new IOException(e);
          }
        });
    server.start();
  }

  static void netty(String host, Keys keys) throws InterruptedException {
    new ServerBootstrap()
        .group(new MultiThreadIoEventLoopGroup(NioIoHandler.newFactory()))
        .channel(NioServerSocketChannel.class)
        .childHandler(
            new ChannelInitializer<Channel>() {
              @Override
              protected void initChannel(Channel channel) {
                channel
                    .pipeline()
                    .addLast(
                        new HttpServerCodec(),
                        new HttpObjectAggregator(1024),
                        new NettyHandler(keys));
              }
            })
        .bind(host, PORT)
        .sync();
  }

  private static final class NettyHandler extends SimpleChannelInboundHandler<FullHttpRequest> {
    private final Keys keys;

    NettyHandler(Keys keys) {
      this.keys = keys;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request)
        throws Exception {
      String reply = keys.exchange(request.uri().substring(1), request.content().toString(UTF_8));
      var response =
          new DefaultFullHttpResponse(
              HttpVersion.HTTP_1_1, HttpResponseStatus.OK, Unpooled.copiedBuffer(reply, UTF_8));
      HttpUtil.setContentLength(response, response.content().readableBytes());
      context.writeAndFlush(response);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      context.close();
    }
  }

  static void vertx(String host, Keys keys) {
    Vertx vertx = Vertx.vertx();
    vertx
        .createHttpServer()
        .requestHandler(
            request ->
                request
                    .body()
                    .compose(
                        body ->
                            vertx.executeBlocking(
                                () -> keys.exchange(request.path().substring(1), body.toString())))
                    .onSuccess(reply -> request.response().end(reply))
                    .onFailure(_ -> request.response().setStatusCode(500).end()))
        .listen(PORT, host)
        .await();
  }

  static void jetty(String host, Keys keys) throws Exception {
    var server = new Server(new InetSocketAddress(host, PORT));
    server.setHandler(
        new Handler.Abstract() {
          @Override
          public boolean handle(Request request, Response response, Callback done)
              throws Exception {
            String key = Request.getPathInContext(request).substring(1);
            String reply = keys.exchange(key, Content.Source.asString(request));
            Content.Sink.write(response, true, reply, done);
            return true;
          }
        });
    server.start();
  }
}
