package com.rechain.dao.user.spaces.imports.list;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Tests run without bytecode verification. Production has it, and loads further classes for it. */
class VerifiedClassesTest {
    public static void main(String[] arguments) {
        System.out.println(
                Lists.invitations("BEGIN:VCARD\nVERSION:3.0\nFN:Ida\nEMAIL:a@x.org\nEND:VCARD"));
    }

    @Test
    void contactsAreReadInAJvmThatVerifiesClasses() throws IOException {
        Process jvm =
                new ProcessBuilder(
                                System.getProperty("java.home") + "/bin/java",
                                "-cp",
                                System.getProperty("java.class.path"),
                                getClass().getName())
                        .redirectErrorStream(true)
                        .start();

        assertThat(new String(jvm.getInputStream().readAllBytes(), UTF_8)).contains("a@x.org Ida");
    }
}
