package com.rechain.dao.web;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;

/**
 * What the site is built with, unpacked from the jars on the class path.
 *
 * @param esbuild the program that bundles
 * @param folder the packages that the sources import
 */
record Packages(Path esbuild, Path folder) {
    private static final List<String> IMPORTED = List.of("preact", "marked");

    /** The only platform for which Maven finds this version of esbuild. */
    private static final String IN_MAVEN = "linux-x64";

    static Packages unpack(Path folder, String platform) throws IOException {
        for (String name : IMPORTED) {
            String version = version("org.webjars.npm", name);
            String root = "META-INF/resources/webjars/" + name + "/" + version + "/";
            unpackFolder(root, folder.resolve(name));
        }
        String version = version("org.mvnpm.at.esbuild", IN_MAVEN);
        if (!platform.equals(IN_MAVEN)) {
            return new Packages(
                    installEsbuild(folder.resolve("npm-" + version), platform, version), folder);
        }
        String program = "META-INF/resources/_static/" + platform + "/" + version + "/bin/esbuild";
        Path esbuild = folder.resolve("esbuild-" + version);
        try (InputStream content = resource(program).openStream()) {
            Files.copy(content, esbuild, StandardCopyOption.REPLACE_EXISTING);
        }
        if (!esbuild.toFile().setExecutable(true)) {
            throw new IOException("Failed to make " + esbuild + " executable");
        }
        return new Packages(esbuild, folder);
    }

    /** Runs esbuild in the folder {@code module}. */
    void bundle(Path module, List<String> options) throws IOException, InterruptedException {
        List<String> command =
                Stream.concat(Stream.of(esbuild.toString()), options.stream()).toList();
        ProcessBuilder process = new ProcessBuilder(command).directory(module.toFile()).inheritIO();
        process.environment().put("NODE_PATH", folder.toString());
        int status = process.start().waitFor();
        if (status != 0) {
            throw new IOException("esbuild has failed with status " + status);
        }
    }

    private static Path installEsbuild(Path target, String platform, String version)
            throws IOException {
        String name = "@esbuild/" + platform;
        Path esbuild = target.resolve("node_modules/" + name + "/bin/esbuild");
        if (Files.notExists(esbuild)) {
            // With --force, because Node may be built for another processor than Java.
            String install = "npm install --silent --force --ignore-scripts --prefix . ";
            new ProcessBuilder("sh", "-c", install + name + "@" + version)
                    .directory(Files.createDirectories(target).toFile())
                    .inheritIO()
                    .start()
                    .onExit()
                    .join();
        }
        if (!esbuild.toFile().setExecutable(true)) {
            throw new IOException("Failed to install " + name + ". This system needs npm for it.");
        }
        return esbuild;
    }

    private static String version(String group, String name) throws IOException {
        Properties properties = new Properties();
        String file = "META-INF/maven/" + group + "/" + name + "/pom.properties";
        try (InputStream content = resource(file).openStream()) {
            properties.load(content);
        }
        return properties.getProperty("version");
    }

    private static void unpackFolder(String folder, Path target) throws IOException {
        try (FileSystem jar =
                FileSystems.newFileSystem(uri(resource(folder + "package.json")), Map.of())) {
            Path root = jar.getPath("/" + folder);
            try (Stream<Path> files = Files.walk(root)) {
                files.filter(Files::isRegularFile)
                        .forEach(one -> copy(one, target.resolve(root.relativize(one).toString())));
            }
        }
    }

    private static void copy(Path from, Path to) {
        try {
            Files.createDirectories(to.getParent());
            Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to unpack " + from, e);
        }
    }

    private static URL resource(String name) throws IOException {
        URL found = Packages.class.getClassLoader().getResource(name);
        if (found == null) {
            throw new IOException("Missing from the class path: " + name);
        }
        return found;
    }

    private static URI uri(URL url) throws IOException {
        try {
            return url.toURI();
        } catch (URISyntaxException e) {
            throw new IOException("Failed to read the address of a jar", e);
        }
    }
}
