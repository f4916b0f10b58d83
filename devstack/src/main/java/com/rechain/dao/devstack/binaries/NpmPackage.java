package com.rechain.dao.devstack.binaries;

import com.rechain.dao.devstack.launch.LaunchException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;

/**
 * A pinned npm package from which single files are extracted. The npm client downloads it, so the
 * machine's mirror and proxy apply. No script of the package runs.
 *
 * @param spec name and version, such as {@code viem@2.58.8}
 * @param sha512 the checksum of the tarball in Base64, as in {@code npm view <spec> dist.integrity}
 */
record NpmPackage(String spec, String sha512) {

    /** Downloads the package and unpacks one of its files below a folder. */
    void fetch(String file, Path folder) throws IOException {
        System.out.println("Downloading " + spec);
        run(folder, "npm", "pack", "--loglevel=error", "--ignore-scripts", spec);
        Path tarball = folder.resolve(spec.replaceFirst("^@", "").replaceAll("[/@]", "-") + ".tgz");
        requireChecksum(tarball);
        run(folder, "tar", "-xzf", tarball.toString(), file);
        Files.delete(tarball);
    }

    void requireChecksum(Path tarball) throws IOException {
        try (var in =
                new DigestInputStream(
                        Files.newInputStream(tarball), MessageDigest.getInstance("SHA-512"))) {
            in.transferTo(OutputStream.nullOutputStream());
            if (!Base64.getEncoder()
                    .encodeToString(in.getMessageDigest().digest())
                    .equals(sha512)) {
                throw new LaunchException(
                        "The download of %s has the wrong checksum, and is not used."
                                .formatted(spec));
            }
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private void run(Path folder, String... command) throws IOException {
        Process process;
        try {
            process =
                    new ProcessBuilder(command)
                            .directory(folder.toFile())
                            .redirectErrorStream(true)
                            .start();
        } catch (IOException e) {
            throw new LaunchException(
                    "Fetching %s needs %s, which is not on the PATH.".formatted(spec, command[0]),
                    e);
        }
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.onExit().join().exitValue() != 0) {
            throw new LaunchException("Failed to fetch %s:%n%s".formatted(spec, output.strip()));
        }
    }
}
