package com.rechain.dao.web;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the site. {@code tools/build.mjs} does the same for developers who have Node; both take
 * their options from {@code esbuild.args}.
 */
public final class SiteBuild {
    private final Path module;
    private final Path site;
    private final Path sourceMaps;

    private SiteBuild(Path module, Path site) {
        this.module = module;
        this.site = site;
        this.sourceMaps = site.resolveSibling("source-maps");
    }

    /**
     * Builds the site.
     *
     * @param args the folder of this module, the folder for the site, the platform of esbuild, such
     *     as {@code linux-x64}, and the version for the footer
     */
    public static void main(String[] args) throws IOException, InterruptedException {
        Path module = Path.of(args[0]).toAbsolutePath().normalize();
        Path site = Path.of(args[1]).toAbsolutePath().normalize();
        new SiteBuild(module, site).run(args[2], args[3]);
    }

    private void run(String platform, String version) throws IOException, InterruptedException {
        delete(site);
        delete(sourceMaps);
        Packages packages = Packages.unpack(module.resolve("target/packages"), platform);
        Bundle bundle = Bundle.of(module, site, packages, version);
        Budget.read(module.resolve("budget.json")).check(bundle);
        moveSourceMaps();
        copy(module.resolve("public"));
        PageFiles pages = new PageFiles(bundle, Files.readString(module.resolve("src/main.tsx")));
        writeIndex(bundle, pages);
        writeWorker(bundle);
        Verifiers.write(module, site, packages);
        Compression.compress(site);
        writeList();
        // The gateway counts by page, and only those that exist. It does not serve this list.
        Files.write(site.resolve("pages.txt"), pages.paths());
    }

    /** Only the gateway reads them, to say where errors are. Browsers do not need them. */
    private void moveSourceMaps() throws IOException {
        Files.createDirectories(sourceMaps);
        for (Path file : files(site).toList()) {
            String name = file.getFileName().toString();
            if (name.endsWith(".js" + Bundle.SOURCE_MAP)) {
                Files.move(file, sourceMaps.resolve(name));
            } else if (name.endsWith(Bundle.SOURCE_MAP)) {
                Files.delete(file);
            }
        }
    }

    private void writeIndex(Bundle bundle, PageFiles pages) throws IOException {
        String preload =
                bundle.neededBy("src/main.tsx").stream()
                        .map("<link rel=\"modulepreload\" href=\"%s\">"::formatted)
                        .collect(Collectors.joining("\n  "));
        String page =
                Files.readString(module.resolve("src/index.html"))
                        .replace("{preload}", preload)
                        .replace("{pages}", pages.element())
                        .replace("{early.js}", bundle.address("src/early.ts"))
                        .replace("{main.js}", bundle.address("src/main.tsx"))
                        .replace("{main.css}", bundle.address("src/styles/main.css"));
        Files.writeString(site.resolve("index.html"), page);
    }

    /** The worker needs an address that never changes, and the names of all files. */
    private void writeWorker(Bundle bundle) throws IOException {
        String worker = bundle.address("src/worker.ts");
        List<String> files = new ArrayList<>(List.of("\"/\""));
        bundle.addresses().stream()
                .filter(file -> !file.equals(worker))
                .map(file -> '"' + file + '"')
                .forEach(files::add);
        Path made = site.resolve(worker.substring(1));
        String code = "const FILES=[" + String.join(",", files) + "];\n" + Files.readString(made);
        Files.writeString(site.resolve("worker.js"), code);
        Files.delete(made);
    }

    /** Jars cannot be listed by their readers, so the site names its files itself. */
    private void writeList() throws IOException {
        List<String> names = files(site).map(file -> name(site, file)).sorted().toList();
        Files.write(site.resolve("files.txt"), names);
    }

    private void copy(Path folder) throws IOException {
        for (Path file : files(folder).toList()) {
            Path target = site.resolve(name(folder, file));
            Files.createDirectories(target.getParent());
            Files.copy(file, target);
        }
    }

    /** All files in {@code folder} and below. */
    static Stream<Path> files(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(Files::isRegularFile).toList().stream();
        }
    }

    private static String name(Path folder, Path file) {
        return folder.relativize(file).toString().replace('\\', '/');
    }

    /** Empties the folder of an earlier build: files whose names have changed must not stay. */
    private static void delete(Path folder) throws IOException {
        if (!Files.exists(folder)) {
            return;
        }
        for (Path file : files(folder).toList()) {
            Files.delete(file);
        }
    }
}
