package com.rechain.dao.devstack.mail;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.util.concurrent.Executors;
import org.subethamail.smtp.server.SMTPServer;

/** The main class of the mail catcher. Its page listens on the loopback interface only. */
public final class MailCatcherMain {
    /** Larger mails are refused. */
    private static final int LARGEST_MAIL = 10 << 20;

    private static final long KEPT_BYTES = 32L << 20;

    private MailCatcherMain() {}

    /**
     * @param arguments the SMTP port, the web page's port, and optionally the IP address to bind
     *     SMTP to (default: loopback)
     */
    public static void main(String... arguments) throws IOException {
        Mailbox mailbox = new Mailbox(KEPT_BYTES, Clock.systemUTC());
        InetAddress loopback = InetAddress.ofLiteral("127.0.0.1");

        HttpServer pages =
                HttpServer.create(
                        new InetSocketAddress(loopback, Integer.parseInt(arguments[1])), 0);
        pages.createContext("/", new MailPages(mailbox));
        pages.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        pages.start();

        SMTPServer.port(Integer.parseInt(arguments[0]))
                .bindAddress(arguments.length > 2 ? InetAddress.ofLiteral(arguments[2]) : loopback)
                .hostName("localhost")
                .softwareName("REChain DAO mail catcher")
                .maxMessageSize(LARGEST_MAIL)
                .messageHandler((_, _, _, data) -> mailbox.add(data))
                .build()
                .start();
    }
}
