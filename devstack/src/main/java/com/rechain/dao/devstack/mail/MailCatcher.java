package com.rechain.dao.devstack.mail;

import com.rechain.dao.devstack.backing.ProcessServer;
import com.rechain.dao.devstack.binaries.JarFiles;
import com.rechain.dao.devstack.launch.LaunchException;
import com.rechain.dao.devstack.port.Ports;
import com.rechain.dao.devstack.process.ProcessSpec;
import com.rechain.dao.devstack.process.QuickJvm;
import java.io.File;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Starts the mail catcher in its own JVM, so that its libraries do not conflict with others. */
public final class MailCatcher {
    /** The name of the process and of its log. */
    public static final String NAME = "mail";

    private static final String CLASS_PATH = "META-INF/mail-catcher.classpath";

    private MailCatcher() {}

    /**
     * Prepares the server without starting it.
     *
     * @param state folder for the log and the pid file
     */
    public static ProcessServer server(Path state, MailPorts ports) {
        ProcessSpec spec =
                new ProcessSpec(NAME, command(ports), Map.of(), state.resolve(NAME), state);
        return new ProcessServer(
                spec,
                ports.smtp(),
                () -> Ports.answers(ports.smtp()) && Ports.answers(ports.page()));
    }

    private static List<String> command(MailPorts ports) {
        String libraries =
                JarFiles.checkedClassPath(CLASS_PATH, "devstack", NAME, "the mail catcher");
        return QuickJvm.command(
                "-Xmx128m",
                // Silences SLF4J's warning that no logging library is on the class path.
                "-Dslf4j.internal.verbosity=ERROR",
                "-cp",
                ownClasses() + File.pathSeparator + libraries,
                MailCatcherMain.class.getName(),
                Integer.toString(ports.smtp()),
                Integer.toString(ports.page()));
    }

    private static Path ownClasses() {
        try {
            return Path.of(
                    MailCatcher.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new LaunchException("Failed to find the classes of the mail catcher.", e);
        }
    }
}
