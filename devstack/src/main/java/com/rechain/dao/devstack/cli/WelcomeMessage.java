package com.rechain.dao.devstack.cli;

import com.rechain.dao.devstack.demo.DemoScript;
import com.rechain.dao.devstack.demo.DemoScript.SignIn;
import com.rechain.dao.devstack.mail.MailPorts;
import com.rechain.dao.devstack.workspace.Console;

/** Prints how to use the platform that has just started: its address, then who can sign in. */
final class WelcomeMessage {
    private final String url;
    private final Console console;

    /**
     * @param url the address of the gateway
     */
    WelcomeMessage(String url, Console console) {
        // Browsers accept passkeys only for names.
        this.url = url.replace("127.0.0.1", "localhost");
        this.console = console;
    }

    void show(LocalDemo demo) {
        console.print("");
        console.print("REChain DAO is up: " + url);
        console.print("");
        if (demo.exists()) {
            show(demo.script(), demo.operator().isPresent());
        }
        if (demo.exists() && !demo.isComplete()) {
            console.print("  Demo      more votes and first results appear within a minute");
        }
        console.print("  API       %s/api/v1   (all routes: %s/docs)".formatted(url, url));
        console.print(
                "  Mail      %s   (every mail of the platform; none leaves this machine)"
                        .formatted(MailPorts.FIXED.pageUrl()));
        console.print("  Stop it   Ctrl-C, or ./dao down in another terminal");
    }

    /**
     * Says that the services run with the first compiler only.
     *
     * @param untilTrained whether that ends with the training, or was asked for
     */
    void showSlowerRun(boolean untilTrained) {
        console.print(
                "  Speed     this run uses only Java's first compiler: it starts sooner, and is slower under load.");
        console.print(
                untilTrained
                        ? "            Do not measure it. After the training, the next start has full speed."
                        : "            Do not measure it. Start without --short-run for full speed.");
    }

    private void show(DemoScript script, boolean withOperator) {
        SignIn who = script.signIn();
        account("Sign in", who.member(), "a member of several communities");
        account("", who.admin(), "runs " + script.spaces().getFirst().name());
        if (withOperator) {
            account("", who.operator(), "operates the platform");
        }
        console.print(
                "  Password  %s   (the same for all %d people of the demo)"
                        .formatted(script.password(), script.people().size()));
    }

    private void account(String heading, String handle, String role) {
        console.print("  %-9s %-19s %s".formatted(heading, DemoScript.email(handle), role));
    }
}
