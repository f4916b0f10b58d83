package com.rechain.dao.devstack.mail;

import com.rechain.dao.devstack.port.Ports;

/** The ports of the mail catcher: one for SMTP, one for the page that shows the mails. */
public record MailPorts(int smtp, int page) {
    /** The ports of {@code ./dao up}. */
    public static final MailPorts FIXED = new MailPorts(10025, 8190);

    /** Ports that are free at the moment. */
    public static MailPorts free() {
        int[] ports = Ports.free(2);
        return new MailPorts(ports[0], ports[1]);
    }

    public String pageUrl() {
        return "http://127.0.0.1:" + page;
    }
}
