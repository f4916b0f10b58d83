package com.rechain.dao.devstack.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class TcpProxyTest {
    private static final Duration DELAY = Duration.ofMillis(30);

    @Test
    void everythingArrivesUnchangedAndDelayed() throws IOException {
        try (ServerSocket echo = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"));
                TcpProxy proxy = TcpProxy.to(echo.getLocalPort(), DELAY)) {
            Thread.ofVirtual().start(() -> answer(echo));
            long startedAt = System.nanoTime();
            try (Socket caller = new Socket(InetAddress.ofLiteral("127.0.0.1"), proxy.port())) {
                caller.getOutputStream().write(new byte[] {1, 2, 3});

                assertThat(caller.getInputStream().readNBytes(3)).containsExactly(1, 2, 3);
            }
            assertThat(Duration.ofNanos(System.nanoTime() - startedAt))
                    .isGreaterThanOrEqualTo(DELAY.multipliedBy(2));
        }
    }

    @Test
    void whatIsHeldBackArrivesLaterAtTheNewTarget() throws IOException {
        try (ServerSocket echo = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"));
                TcpProxy proxy = TcpProxy.to(0, Duration.ZERO)) {
            Thread.ofVirtual().start(() -> answer(echo));
            proxy.redirect(echo.getLocalPort());
            proxy.block();
            try (Socket caller = new Socket(InetAddress.ofLiteral("127.0.0.1"), proxy.port())) {
                caller.getOutputStream().write(new byte[] {1, 2, 3});
                caller.setSoTimeout(100);
                assertThatThrownBy(caller.getInputStream()::read)
                        .isInstanceOf(SocketTimeoutException.class);

                proxy.unblock();

                caller.setSoTimeout(0);
                assertThat(caller.getInputStream().readNBytes(3)).containsExactly(1, 2, 3);
            }
        }
    }

    private static void answer(ServerSocket echo) {
        try (Socket caller = echo.accept()) {
            caller.getOutputStream().write(caller.getInputStream().readNBytes(3));
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
