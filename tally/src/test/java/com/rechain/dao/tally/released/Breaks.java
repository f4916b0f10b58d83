package com.rechain.dao.tally.released;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.filter.JavadocLikePackageFilter;
import japicmp.model.AccessModifier;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChange;
import japicmp.model.JApiHasAccessModifier;
import japicmp.model.JApiMethod;
import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.reflect.AccessFlag;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Lists the changes that break programs written against a release. japicmp finds the source and
 * binary breaks of members. It accepts new enum constants, record components and cases of sealed
 * types, which break switches and patterns, and other type arguments in a result. So this class
 * compares those itself.
 */
final class Breaks {
    private Breaks() {}

    /** Compares the promised types of the release {@code commit} with the jars {@code now}. */
    static List<String> between(String commit, Path released, List<Path> now) throws IOException {
        JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        options.setAccessModifier(AccessModifier.PROTECTED);
        options.setNoAnnotations(true);
        List<String> libraries = Jars.libraries().stream().map(Path::toString).toList();
        options.setClassPathMode(JarArchiveComparatorOptions.ClassPathMode.TWO_SEPARATE_CLASSPATHS);
        options.setOldClassPath(libraries);
        options.setNewClassPath(libraries);
        if (!Jars.BEFORE_THE_API.contains(commit)) {
            options.getFilters().getIncludes().add(new JavadocLikePackageFilter(Jars.API, false));
        }
        List<JApiClass> types =
                new JarArchiveComparator(options)
                        .compare(archives(List.of(released)), archives(now));
        Map<String, List<String>> shapesBefore = shapes(List.of(released));
        Map<String, List<String>> shapesNow = shapes(now);
        Set<String> publicTypes =
                types.stream()
                        .filter(Breaks::isPublic)
                        .map(JApiClass::getFullyQualifiedName)
                        .collect(Collectors.toSet());
        Set<String> breaks = new TreeSet<>();
        for (JApiClass type : types) {
            String name = type.getFullyQualifiedName();
            if (!isVisible(name, publicTypes)) {
                continue;
            }
            add(breaks, name, type);
            type.getInterfaces().forEach(one -> add(breaks, name, one));
            add(breaks, name, type.getSuperclass());
            type.getConstructors().forEach(one -> add(breaks, name + "#new", one));
            type.getMethods().forEach(one -> add(breaks, name + "#" + one.getName(), one));
            type.getFields().forEach(one -> add(breaks, name + "#" + one.getName(), one));
            for (JApiMethod method : type.getMethods()) {
                String was =
                        method.getOldMethod().map(one -> one.getGenericSignature()).orElse(null);
                String is = method.getNewMethod().map(one -> one.getGenericSignature()).orElse(was);
                if (isPublic(method) && was != null && !was.equals(is)) {
                    breaks.add(name + "#" + method.getName() + " changes its type arguments");
                }
            }
            List<String> before = shapesBefore.getOrDefault(name, List.of());
            List<String> after = shapesNow.getOrDefault(name, before);
            if (!before.equals(after)) {
                breaks.add(name + " " + difference(before, after));
            }
        }
        return breaks.stream().map(line -> line.replace("com.rechain.dao.tally.", "")).toList();
    }

    /** A nested type is visible only if the types around it are. */
    private static boolean isVisible(String name, Set<String> publicTypes) {
        int nested = name.lastIndexOf('$');
        return publicTypes.contains(name)
                && (nested < 0 || isVisible(name.substring(0, nested), publicTypes));
    }

    /** Whether the release had the type or member, as a public or protected one. */
    private static boolean isPublic(JApiHasAccessModifier part) {
        return part.getAccessModifier()
                .getOldModifier()
                .filter(access ->
                        access == AccessModifier.PUBLIC || access == AccessModifier.PROTECTED)
                .isPresent();
    }

    private static void add(Set<String> breaks, String name, JApiCompatibility part) {
        for (JApiCompatibilityChange change : part.getCompatibilityChanges()) {
            if (!change.isBinaryCompatible() || !change.isSourceCompatible()) {
                breaks.add(name + " " + change.getType());
            }
        }
    }

    private static String difference(List<String> before, List<String> after) {
        List<String> added = after.stream().filter(one -> !before.contains(one)).toList();
        return after.stream().filter(before::contains).toList().equals(before)
                ? "gains " + String.join(" ", added)
                : "changes from " + before + " to " + after;
    }

    private static List<JApiCmpArchive> archives(List<Path> jars) {
        return jars.stream().map(jar -> new JApiCmpArchive(jar.toFile(), "0.0.0")).toList();
    }

    private static Map<String, List<String>> shapes(List<Path> jars) throws IOException {
        Map<String, List<String>> shapes = new TreeMap<>();
        for (Path jar : jars) {
            try (ZipFile zip = new ZipFile(jar.toFile())) {
                for (ZipEntry entry : Collections.list(zip.entries())) {
                    if (entry.getName().endsWith(".class")) {
                        ClassModel type =
                                ClassFile.of().parse(zip.getInputStream(entry).readAllBytes());
                        shapes.put(
                                type.thisClass().asInternalName().replace('/', '.'), shape(type));
                    }
                }
            }
        }
        return shapes;
    }

    /**
     * The constants of an enum or the components of a record in order, or the cases of a sealed
     * type.
     */
    private static List<String> shape(ClassModel type) {
        if (type.flags().has(AccessFlag.ENUM)) {
            return type.fields().stream()
                    .filter(field -> field.flags().has(AccessFlag.ENUM))
                    .map(field -> field.fieldName().stringValue())
                    .toList();
        }
        Stream<String> components =
                type.findAttribute(Attributes.record()).stream()
                        .flatMap(record ->
                                Stream.concat(
                                        Stream.of("(record)"),
                                        record.components().stream()
                                                .map(one -> one.name().stringValue())));
        Stream<String> cases =
                type.findAttribute(Attributes.permittedSubclasses()).stream()
                        .flatMap(permits -> permits.permittedSubclasses().stream())
                        .map(one -> one.asSymbol().displayName())
                        .sorted();
        return Stream.concat(components, cases).toList();
    }
}
