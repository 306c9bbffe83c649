package sys.storage.raftcluster.operator.process.clients;

import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.function.Function;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/**
 * A TLS context that gives each connection the context of the member at its address. Each cluster
 * thus keeps its own authorities, client certificate and resumable sessions.
 */
final class ContextByAddress extends SSLContext {

  ContextByAddress(Function<InetAddress, SSLContext> contexts) {
    this(contexts, trustingNobody());
  }

  private ContextByAddress(Function<InetAddress, SSLContext> contexts, SSLContext plain) {
    super(new Engines(contexts, plain), plain.getProvider(), plain.getProtocol());
  }

  private static SSLContext trustingNobody() {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(new KeyManager[0], new TrustManager[0], null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JVM has no TLS", e);
    }
  }

  private static final class Engines extends SSLContextSpi {
    private final Function<InetAddress, SSLContext> contexts;

    /** Answers every question that names no address. */
    private final SSLContext plain;

    Engines(Function<InetAddress, SSLContext> contexts, SSLContext plain) {
      this.contexts = contexts;
      this.plain = plain;
    }

    @Override
    protected SSLEngine engineCreateSSLEngine(String host, int port) {
      return contexts.apply(InetAddress.ofLiteral(host)).createSSLEngine(host, port);
    }

    @Override
    protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random) {
      throw new IllegalStateException("the context of each cluster is initialized already");
    }

    @Override
    protected SSLEngine engineCreateSSLEngine() {
      return plain.createSSLEngine();
    }

    @Override
    protected SSLParameters engineGetDefaultSSLParameters() {
      return plain.getDefaultSSLParameters();
    }

    @Override
    protected SSLParameters engineGetSupportedSSLParameters() {
      return plain.getSupportedSSLParameters();
    }

    @Override
    protected SSLSocketFactory engineGetSocketFactory() {
      return plain.getSocketFactory();
    }

    @Override
    protected SSLServerSocketFactory engineGetServerSocketFactory() {
      return plain.getServerSocketFactory();
    }

    @Override
    protected SSLSessionContext engineGetServerSessionContext() {
      return plain.getServerSessionContext();
    }

    @Override
    protected SSLSessionContext engineGetClientSessionContext() {
      return plain.getClientSessionContext();
    }
  }
}
