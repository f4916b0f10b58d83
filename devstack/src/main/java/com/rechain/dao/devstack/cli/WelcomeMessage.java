package com.rechain.dao.devstack.cli;

import com.rechain.dao.devstack.chain.Anvil;
import com.rechain.dao.devstack.chain.LocalChain;
import com.rechain.dao.devstack.demo.DemoScript;
import com.rechain.dao.devstack.demo.DemoScript.SignInAccounts;
import com.rechain.dao.devstack.demo.token.DemoTokenHolders;
import com.rechain.dao.devstack.demo.token.TokenDemo;
import com.rechain.dao.devstack.mail.MailPorts;
import com.rechain.dao.devstack.workspace.Console;

/** Prints how to use the platform that has just started: its URL and demo accounts. */
final class WelcomeMessage {
    private final String gatewayUrl;
    private final Console console;

    WelcomeMessage(String gatewayUrl, Console console) {
        // Browsers accept passkeys only for host names, not for IP addresses.
        this.gatewayUrl = gatewayUrl.replace("127.0.0.1", "localhost");
        this.console = console;
    }

    void show(LocalDemo demo, boolean withChain) {
        console.print("");
        console.print("REChain DAO is up: " + gatewayUrl);
        console.print("");
        if (demo.exists()) {
            show(demo.script(), demo.operator().isPresent());
        }
        if (demo.exists() && !demo.isComplete()) {
            console.print(
                    "  Demo      is being created: its votes and mails appear within two minutes, and its results within four");
        }
        if (withChain) {
            showChain(demo.hasTokenCommunity());
        } else if (demo.hasChain()) {
            console.print(
                    "  Chain     is off: its wallets cannot sign in, and its votes cannot open. ./dao up --chain starts it");
        }
        console.print(
                "  API       %s/api/v1   (all routes: %s/docs)".formatted(gatewayUrl, gatewayUrl));
        console.print(
                "  Mail      %s   (every mail of the platform; none leaves this machine)"
                        .formatted(MailPorts.FIXED.pageUrl()));
        console.print("  Stop it   Ctrl-C, or ./dao down in another terminal");
    }

    /**
     * Warns that the services run with the C1 compiler only.
     *
     * @param untilTrained true if that is because training is pending, false if the user asked for
     *     it
     */
    void showSlowerRun(boolean untilTrained) {
        console.print(
                "  Speed     this run uses only Java's first compiler: it starts sooner, and is slower under load.");
        console.print(
                untilTrained
                        ? "            The services are then prepared in the background, so the next start has full speed."
                        : "            Do not measure it. Start without --short-run for full speed.");
    }

    private void show(DemoScript script, boolean withOperator) {
        SignInAccounts who = script.signIn();
        printAccount("Sign in", who.member(), "a member of several communities");
        printAccount("", who.admin(), "runs " + script.spaces().getFirst().name());
        if (withOperator) {
            printAccount("", who.operator(), "operates the platform");
        }
        console.print(
                "  Password  %s   (the same for all %d people of the demo)"
                        .formatted(script.password(), script.people().size()));
    }

    private void showChain(boolean withCommunity) {
        console.print(
                "  Wallet    import a key into your browser's wallet. These keys are public: never send them real funds");
        console.print("            %s   a holder".formatted(DemoTokenHolders.VISITOR.privateKey()));
        if (withCommunity) {
            console.print(
                    "            %s   the admin".formatted(DemoTokenHolders.FOUNDER.privateKey()));
            console.print(
                    "            then vote at %s/s/%s".formatted(gatewayUrl, TokenDemo.slug()));
        }
        console.print(
                "  Chain     http://127.0.0.1:%d, id %d   (to delegate, add it to the wallet as a network)"
                        .formatted(Anvil.PORT, LocalChain.ID));
        console.print(
                "  Token     %s   (paste it to found a token community)"
                        .formatted(DemoTokenHolders.TOKEN));
    }

    private void printAccount(String heading, String handle, String role) {
        console.print("  %-9s %-19s %s".formatted(heading, DemoScript.email(handle), role));
    }
}
