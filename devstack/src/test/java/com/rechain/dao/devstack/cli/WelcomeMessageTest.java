package com.rechain.dao.devstack.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.devstack.chain.Signer;
import com.rechain.dao.devstack.demo.token.DemoTokenHolders;
import com.rechain.dao.devstack.workspace.Console;
import com.rechain.dao.devstack.workspace.Workspace;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WelcomeMessageTest {
    private static final String URL = "http://127.0.0.1:8080";

    @TempDir Path root;

    private final StringWriter out = new StringWriter();

    @Test
    void theAddressComesFirstThenTheAccountsAndTheirPassword() {
        show(true, "");

        assertThat(out.toString())
                .containsSubsequence(
                        "http://localhost:8080",
                        "grace@example.org",
                        "ada@example.org",
                        "nora@example.org",
                        "seven gulls on a quiet pier",
                        "/api/v1",
                        "./dao down");
    }

    @Test
    void withoutDemoDataThereAreNoAccounts() {
        show(false, "");

        assertThat(out.toString()).contains("http://localhost:8080").doesNotContain("Password");
    }

    @Test
    void demoDataOfAnEarlierStartAreStillThere() throws IOException {
        Path marker = new Workspace(root).demoMarker();
        Files.createDirectories(marker.getParent());
        Files.createFile(marker);

        show(false, "");

        assertThat(out.toString()).contains("ada@example.org").doesNotContain("appear within");
    }

    @Test
    void anOperatorWhomTheUserHasNamedReplacesThatOfTheDemo() {
        show(true, "someone@example.org");

        assertThat(out.toString()).contains("ada@example.org").doesNotContain("nora@example.org");
    }

    @Test
    void aRunWithTheFirstCompilerSaysSoAndHowToGetFullSpeed() {
        new WelcomeMessage(URL, new Console(new PrintWriter(out))).showSlowerRun(true);

        assertThat(out.toString()).contains("first compiler", "the next start has full speed");
    }

    @Test
    void withAChainItSaysHowToVoteWithAWallet() {
        show(true, "", true);

        assertThat(out.toString())
                .containsSubsequence(
                        "never send",
                        Signer.demo(1).privateKey(),
                        "/s/tidewatch",
                        "http://127.0.0.1:8545, id 31337",
                        DemoTokenHolders.TOKEN);
    }

    @Test
    void aChainWithoutDemoDataHasATokenAndNoCommunity() {
        show(false, "", true);

        assertThat(out.toString()).contains(DemoTokenHolders.TOKEN).doesNotContain("tidewatch");
    }

    @Test
    void aChainIsOnlyMissedIfAnEarlierStartHadOne() throws IOException {
        show(true, "");
        assertThat(out.toString()).doesNotContain("--chain", "Wallet");

        Files.createDirectories(root.resolve(".dao/anvil"));
        show(true, "");

        assertThat(out.toString()).contains("./dao up --chain starts it").doesNotContain("0x");
    }

    private void show(boolean wanted, String operators) {
        show(wanted, operators, false);
    }

    private void show(boolean wanted, String operators, boolean withChain) {
        LocalDemo demo = new LocalDemo(new Workspace(root), wanted, operators);
        new WelcomeMessage(URL, new Console(new PrintWriter(out))).show(demo, withChain);
    }
}
