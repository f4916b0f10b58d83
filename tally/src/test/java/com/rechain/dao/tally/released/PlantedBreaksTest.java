package com.rechain.dao.tally.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each guard of the released types fails for a library in which a break is planted. */
class PlantedBreaksTest {
    private static final String RELEASED =
            """
            package com.rechain.dao.tally.%s;
            public class Library {
                public enum Colour { RED, GREEN }
                public enum Order { FIRST, SECOND }
                public record Point(int x) {}
                public sealed interface Shape { record Dot() implements Shape {} }
                public interface Listener {}
                public static class Gone {}
                public int field;
                public Library(int size) {}
                public static void method() {}
                protected void hook() {}
                public void read() {}
                public java.util.List<String> names() { return null; }
            }
            """;
    private static final String BROKEN =
            """
            package com.rechain.dao.tally.%s;
            public class Library {
                public enum Colour { RED, GREEN, BLUE }
                public enum Order { SECOND, FIRST }
                public record Point(int x, int y) { public Point(int x) { this(x, 0); } }
                public sealed interface Shape { record Dot() implements Shape {} record Line() implements Shape {} }
                public interface Listener { void hear(); }
                public void read() throws Exception {}
                public java.util.List<Long> names() { return null; }
            }
            """;

    @TempDir Path folder;

    @Test
    void everyKindOfBreakIsListed() throws IOException {
        assertThat(
                        Breaks.between(
                                "84c56053", jar(RELEASED, "rules"), List.of(jar(BROKEN, "rules"))))
                .contains(
                        "rules.Library$Colour gains BLUE",
                        "rules.Library$Order changes from [FIRST, SECOND] to [SECOND, FIRST]",
                        "rules.Library$Point gains y",
                        "rules.Library$Shape gains Library$Shape$Line",
                        "rules.Library$Listener#hear METHOD_ADDED_TO_INTERFACE",
                        "rules.Library$Gone CLASS_REMOVED",
                        "rules.Library#field FIELD_REMOVED",
                        "rules.Library#new CONSTRUCTOR_REMOVED",
                        "rules.Library#method METHOD_REMOVED",
                        "rules.Library#names changes its type arguments",
                        "rules.Library#hook METHOD_REMOVED",
                        "rules.Library#read METHOD_NOW_THROWS_CHECKED_EXCEPTION");
    }

    @Test
    void aLaterReleasePromisesOnlyTheApi() throws IOException {
        assertThat(Breaks.between("later", jar(RELEASED, "rules"), List.of(jar(BROKEN, "rules"))))
                .isEmpty();
        assertThat(Breaks.between("later", jar(RELEASED, "api"), List.of(jar(BROKEN, "api"))))
                .contains("api.Library#method METHOD_REMOVED");
    }

    @Test
    void aSampleProgramNeitherCompilesNorLinks() throws IOException {
        Path source =
                Files.writeString(
                        folder.resolve("Sample.java"),
                        """
                        import com.rechain.dao.tally.rules.Library;
                        public class Sample {
                            public static int run() {
                                Library.method();
                                return switch (Library.Colour.RED) { case RED -> 1; case GREEN -> 2; };
                            }
                        }
                        """);
        Path oldBinary = Jars.compile(source, List.of(jar(RELEASED, "rules")), folder);
        List<Path> broken = List.of(jar(BROKEN, "rules"));

        assertThatThrownBy(() -> Jars.compile(source, broken, folder))
                .hasMessageContaining("javac failed");
        assertThatThrownBy(() -> Jars.runSample(oldBinary, broken))
                .hasCauseInstanceOf(NoSuchMethodError.class);
    }

    private Path jar(String source, String packageName) throws IOException {
        Path file =
                Files.writeString(
                        folder.resolve("Library.java"), source.replace("%s", packageName));
        return Jars.asJar(
                Jars.compile(file, List.of(Files.createTempDirectory(folder, "empty")), folder),
                folder);
    }
}
