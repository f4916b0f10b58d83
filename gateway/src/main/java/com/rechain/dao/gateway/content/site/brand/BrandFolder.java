package com.rechain.dao.gateway.content.site.brand;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the folder with the operator's logo, icon and legal texts. Case and extra extensions in
 * file names are ignored. A file with an unknown name is refused, so that a misspelled imprint is
 * noticed.
 */
final class BrandFolder {
    private static final long MAX_FILE_BYTES = 1 << 20;

    private static final Pattern PICTURE = Pattern.compile("(logo|logo-dark|icon)\\.(svg|png)");
    private static final Pattern TEXT =
            Pattern.compile("(imprint|privacy|terms)([._-][a-z]{2})?(\\.(md|markdown|txt))+");

    /** Hidden files, readmes and files that operating systems create. */
    private static final Pattern IGNORED =
            Pattern.compile("\\..*|readme.*|thumbs\\.db|desktop\\.ini");

    private static final String KNOWN_NAMES =
            "the app does not know this name. It takes logo, logo-dark and icon as .svg or .png, and"
                    + " imprint.md, privacy.md and terms.md, also for a language, such as imprint.de.md";

    private final Map<String, BrandPicture> pictures = new HashMap<>();
    private final List<LegalText> texts = new ArrayList<>();

    private BrandFolder() {}

    /** Reads all files. Throws an exception that says why if one of them cannot be used. */
    static BrandFolder read(Optional<Path> folder) {
        BrandFolder read = new BrandFolder();
        if (folder.isEmpty()) {
            return read;
        }
        try (Stream<Path> files = Files.list(folder.get())) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                read.add(file);
            }
        } catch (IOException | UncheckedIOException e) {
            throw new IllegalArgumentException(
                    "dao.brand.folder (DAO_BRAND_FOLDER) cannot be read: " + e, e);
        }
        return read;
    }

    boolean isEmpty() {
        return pictures.isEmpty() && texts.isEmpty();
    }

    /**
     * @param name {@code logo}, {@code logo-dark} or {@code icon}
     */
    Optional<BrandPicture> picture(String name) {
        return Optional.ofNullable(pictures.get(name));
    }

    List<LegalText> texts() {
        return List.copyOf(texts);
    }

    private void add(Path file) throws IOException {
        String fileName = file.getFileName().toString();
        String name = fileName.toLowerCase(Locale.ROOT);
        Matcher picture = PICTURE.matcher(name);
        Matcher text = TEXT.matcher(name);
        if (IGNORED.matcher(name).matches()) {
            return;
        }
        if (!picture.matches() && !text.matches()) {
            throw new UnusableFileException(fileName, KNOWN_NAMES);
        }
        if (Files.size(file) > MAX_FILE_BYTES) {
            throw new UnusableFileException(fileName, "it is larger than 1 MiB. Save it smaller");
        }
        byte[] content = Files.readAllBytes(file);
        boolean isFirst =
                picture.matches()
                        ? pictures.put(picture.group(1), BrandPicture.read(fileName, content))
                                == null
                        : add(text, fileName, TextFile.read(fileName, content));
        if (!isFirst) {
            throw new UnusableFileException(
                    fileName, "another file is for the same purpose. Remove one of them");
        }
    }

    private boolean add(Matcher name, String fileName, String markdown) {
        if (markdown.isBlank()) {
            throw new UnusableFileException(fileName, "it is empty. Write its text, or remove it");
        }
        String ending = Optional.ofNullable(name.group(2)).orElse("");
        String language = ending.replaceFirst("^.", "");
        LegalText text = new LegalText(name.group(1), language, markdown);
        boolean isFirst = texts.stream().noneMatch(text::isForTheSamePage);
        texts.add(text);
        return isFirst;
    }
}
