package com.rechain.dao.tally;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Programs that were written against a released version find every public type and member. Leaves
 * the list of this version in {@code target/tally-types.txt}.
 */
class ReleasedTypesTest {
    private static final Path CLASSES = Path.of("target/classes");
    private static final Path RELEASES = Path.of("../contracts/released");
    private static final String LIST = "tally-types.txt";

    @Test
    void everyPublicTypeAndMemberIsStillThere() throws Exception {
        SortedSet<String> offered = offered();
        Files.write(CLASSES.resolveSibling(LIST), offered);

        assertThat(releases())
                .isNotEmpty()
                .allSatisfy(release -> {
                    List<String> released = types(release);
                    assertThat(released)
                            .hasSizeGreaterThan(500)
                            .filteredOn(line -> !offered.contains(line))
                            .as("released, but missing now")
                            .isEmpty();
                });
    }

    private static List<Path> releases() throws IOException {
        try (Stream<Path> releases = Files.list(RELEASES)) {
            return releases.filter(file -> file.toString().endsWith(".zip")).toList();
        }
    }

    private static List<String> types(Path release) throws IOException {
        try (FileSystem files = FileSystems.newFileSystem(release)) {
            return Files.readAllLines(files.getPath(LIST));
        }
    }

    private static SortedSet<String> offered() throws Exception {
        SortedSet<String> offered = new TreeSet<>();
        for (String name : classNames()) {
            Class<?> type = Class.forName(name);
            if (isOffered(type)) {
                offered.add(name);
                members(type).map(member -> name + "#" + member).forEach(offered::add);
            }
        }
        return offered;
    }

    private static List<String> classNames() throws IOException {
        try (Stream<Path> files = Files.walk(CLASSES)) {
            return files.map(file -> CLASSES.relativize(file).toString())
                    .filter(file -> file.endsWith(".class") && !file.endsWith("-info.class"))
                    .map(file -> file.substring(0, file.length() - 6).replace('/', '.'))
                    .toList();
        }
    }

    private static boolean isOffered(Class<?> type) {
        Class<?> outer = type.getEnclosingClass();
        return Modifier.isPublic(type.getModifiers()) && (outer == null || isOffered(outer));
    }

    private static Stream<String> members(Class<?> type) {
        Stream<String> methods =
                Arrays.stream(type.getDeclaredMethods())
                        .filter(method -> isOffered(method) && !method.isSynthetic())
                        .map(method -> method.getName() + signature(method) + result(method));
        Stream<String> constructors =
                Arrays.stream(type.getDeclaredConstructors())
                        .filter(ReleasedTypesTest::isOffered)
                        .map(constructor -> "new" + signature(constructor));
        Stream<String> fields =
                Arrays.stream(type.getDeclaredFields())
                        .filter(field -> Modifier.isPublic(field.getModifiers()))
                        .map(Field::getName);
        return Stream.of(methods, constructors, fields).flatMap(members -> members);
    }

    private static boolean isOffered(Executable member) {
        return (member.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0;
    }

    private static String signature(Executable member) {
        return Arrays.stream(member.getParameterTypes())
                .map(Class::getTypeName)
                .collect(Collectors.joining(",", "(", ")"));
    }

    private static String result(Method method) {
        return ":" + method.getReturnType().getTypeName();
    }
}
