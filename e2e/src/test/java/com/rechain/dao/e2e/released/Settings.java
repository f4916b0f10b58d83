package com.rechain.dao.e2e.released;

import com.rechain.dao.devstack.fleet.ServiceName;
import com.tngtech.archunit.core.domain.JavaAnnotation;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaParameterizedType;
import com.tngtech.archunit.core.domain.JavaType;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the settings of each process: configuration keys and environment variables. */
final class Settings {
    private static final String CONFIG = "io.smallrye.config.";
    private static final Pattern IN_PROPERTIES = Pattern.compile("\\$\\{([\\w.-]+)");
    private static final Pattern IN_JAVA =
            Pattern.compile("(?:@ConfigProperty\\(\\s*name = \"|\"\\$\\{)(dao\\.[\\w.-]+)");
    private static final Pattern WORD = Pattern.compile("([a-z0-9])([A-Z])");

    private final SortedSet<String> names = new TreeSet<>();

    /** Lines such as {@code gateway DAO_HTTP_PORT}. */
    static SortedSet<String> all() {
        List<Path> folders =
                Arrays.stream(ServiceName.values())
                        .flatMap(process -> modulesOf(process).stream())
                        .distinct()
                        .map(Settings::classesOf)
                        .toList();
        JavaClasses classes = new ClassFileImporter().importPaths(folders);
        SortedSet<String> lines = new TreeSet<>();
        for (ServiceName process : ServiceName.values()) {
            Settings settings = new Settings();
            modulesOf(process).forEach(module -> settings.addModule(module, classes));
            settings.names.forEach(name -> lines.add(process.text() + " " + name));
        }
        return lines;
    }

    /** The modules that make up a process. The gateway does not use platform/service. */
    static List<Path> modulesOf(ServiceName process) {
        Stream<String> modules =
                process == ServiceName.GATEWAY
                        ? Stream.of(process.text(), "platform/core")
                        : Stream.of(process.text(), "platform/core", "platform/service");
        return modules.map(ProjectFiles.ROOT::resolve).toList();
    }

    private static Path classesOf(Path module) {
        return module.resolve("target/classes");
    }

    private void addModule(Path module, JavaClasses classes) {
        for (JavaClass type : classes) {
            if (Path.of(type.getSource().orElseThrow().getUri()).startsWith(classesOf(module))) {
                type.tryGetAnnotationOfType(CONFIG + "ConfigMapping")
                        .ifPresent(mapping -> add(text(mapping, "prefix"), type));
            }
        }
        addNamed(IN_PROPERTIES, module.resolve("src/main/resources"), ".properties");
        addNamed(IN_JAVA, module.resolve("src/main/java"), ".java");
    }

    private void add(String prefix, JavaClass mapping) {
        for (JavaMethod method : mapping.getAllMethods()) {
            // A method with a body computes something from other settings.
            if (!method.getModifiers().contains(JavaModifier.ABSTRACT)) {
                continue;
            }
            boolean nameless = method.tryGetAnnotationOfType(CONFIG + "WithParentName").isPresent();
            String name = nameless ? prefix : prefix + "." + name(method);
            JavaType type = method.getReturnType();
            if (type.toErasure().isEquivalentTo(Map.class)) {
                name += ".*";
            }
            JavaClass value = value(type);
            if (value.isInterface() && value.getPackageName().startsWith("com.rechain.dao")) {
                add(name, value);
            } else {
                names.add(name);
            }
        }
    }

    /** The type of the value in an Optional, a list or a map, or the type itself. */
    private static JavaClass value(JavaType type) {
        if (type instanceof JavaParameterizedType generic
                && !generic.getActualTypeArguments().isEmpty()) {
            return value(generic.getActualTypeArguments().getLast());
        }
        return type.toErasure();
    }

    private static String name(JavaMethod method) {
        Optional<? extends JavaAnnotation<?>> given =
                method.tryGetAnnotationOfType(CONFIG + "WithName");
        return given.map(name -> text(name, "value"))
                .orElseGet(() ->
                        WORD.matcher(method.getName())
                                .replaceAll("$1-$2")
                                .toLowerCase(Locale.ROOT));
    }

    private static String text(JavaAnnotation<?> annotation, String property) {
        return annotation.get(property).map(Object::toString).orElse("");
    }

    private void addNamed(Pattern pattern, Path folder, String ending) {
        for (Path file : ProjectFiles.below(folder, ending)) {
            pattern.matcher(ProjectFiles.text(file))
                    .results()
                    .forEach(result -> names.add(result.group(1)));
        }
    }
}
