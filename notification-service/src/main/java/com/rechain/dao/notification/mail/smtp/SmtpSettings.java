package com.rechain.dao.notification.mail.smtp;

import com.rechain.dao.notification.mail.MailConfig;
import com.rechain.dao.notification.mail.MailConfig.Tls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ScheduledExecutorService;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.SocketFactory;

/** Translates the configuration into the properties of Angus Mail. */
final class SmtpSettings {
    private static final int IMPLICIT_TLS_PORT = 465;
    private static final Pattern FULL_NAME = Pattern.compile("([\\w-]+\\.)+[A-Za-z][\\w-]*");

    private SmtpSettings() {}

    /**
     * Builds the session properties.
     *
     * @param oauth whether to sign in with an OAuth token. It may grant access to the whole
     *     mailbox, so optional TLS becomes required
     * @param timer aborts writes that take too long
     */
    static Properties of(
            MailConfig config, boolean oauth, String publicUrl, ScheduledExecutorService timer) {
        Tls tls = tls(config.server());
        String timeout = Long.toString(config.timeout().toMillis());
        Properties settings = new Properties();
        settings.put("mail.smtp.localhost", heloName(config, publicUrl));
        settings.put("mail.smtp.ssl.enable", tls == Tls.IMPLICIT);
        settings.put("mail.smtp.starttls.enable", tls == Tls.OPTIONAL || tls == Tls.REQUIRED);
        settings.put(
                "mail.smtp.starttls.required",
                tls == Tls.REQUIRED || (oauth && tls == Tls.OPTIONAL));
        settings.put("mail.smtp.ssl.checkserveridentity", true);
        settings.put("mail.smtp.sasl.mechanisms", "CRAM-MD5");
        settings.put("mail.smtp.connectiontimeout", timeout);
        settings.put("mail.smtp.timeout", timeout);
        settings.put("mail.smtp.writetimeout", timeout);
        settings.put("mail.smtp.executor.writetimeout", timer);
        settings.put("mail.smtp.quitwait", false);
        settings.put("mail.smtp.socketFactory", new NoDelaySockets());
        settings.put("mail.smtp.socketFactory.fallback", false);
        if (oauth) {
            settings.put("mail.smtp.auth.mechanisms", "XOAUTH2");
        }
        return settings;
    }

    /** The effective TLS mode. Port 465 uses implicit TLS, not STARTTLS (RFC 8314). */
    static Tls tls(MailConfig.Server server) {
        return server.port() == IMPLICIT_TLS_PORT && server.tls() != Tls.DISABLED
                ? Tls.IMPLICIT
                : server.tls();
    }

    /** Picks the HELO name. Strict servers reject a container's unqualified host name. */
    static String heloName(MailConfig config, String publicUrl) {
        Stream<String> hosts =
                Stream.of(
                        publicUrl.replaceAll("^\\w+://|[:/].*$", ""),
                        MailHeaders.address(config.from()).replaceAll("^.*@", ""));
        return config.server()
                .heloName()
                .or(() ->
                        hosts.map(MailAddress::asciiDomain)
                                .flatMap(Optional::stream)
                                .filter(FULL_NAME.asMatchPredicate())
                                .findFirst())
                .orElse("[127.0.0.1]");
    }

    /** With Nagle's algorithm, the end of each mail would wait for a delayed ACK. */
    private static final class NoDelaySockets extends SocketFactory {
        @Override
        public Socket createSocket() throws IOException {
            return noDelay(new Socket());
        }

        @Override
        public Socket createSocket(String host, int port) throws IOException {
            return noDelay(new Socket(host, port));
        }

        @Override
        public Socket createSocket(InetAddress host, int port) throws IOException {
            return noDelay(new Socket(host, port));
        }

        @Override
        public Socket createSocket(String host, int port, InetAddress local, int localPort)
                throws IOException {
            return noDelay(new Socket(host, port, local, localPort));
        }

        @Override
        public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort)
                throws IOException {
            return noDelay(new Socket(host, port, local, localPort));
        }

        private static Socket noDelay(Socket socket) throws IOException {
            socket.setTcpNoDelay(true);
            return socket;
        }
    }
}
