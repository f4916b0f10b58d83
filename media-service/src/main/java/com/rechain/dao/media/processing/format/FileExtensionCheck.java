package com.rechain.dao.media.processing.format;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks an uploaded file's extension against its detected type, and cleans its name. */
final class FileExtensionCheck {
    private static final int MAX_CHARACTERS = 120;

    /** A name with an extension. "Agenda 3. June" has none. */
    private static final Pattern EXTENSION = Pattern.compile("(.*)\\.([A-Za-z][A-Za-z0-9]{0,9})");

    private static final Pattern UNSAFE =
            Pattern.compile(
                    "[\\p{Cntrl}\\p{Cs}\\u200e\\u200f\\u202a-\\u202e\\u2066-\\u2069<>:\"|?*]");

    private FileExtensionCheck() {}

    /** Picture types that browsers and phones convert to ours, often without renaming. */
    private static final Set<String> OTHER_PICTURES =
            Set.of("avif", "bmp", "gif", "heic", "heif", "mpo", "tif", "tiff");

    /** Programs, web pages, archives, audio and video. */
    private static final Set<String> OTHER_FILES =
            Set.of(
                    ("apk app bat bin cmd com cpl deb dll dmg exe hta htm html iso jar js lnk mhtml mjs msi"
                                    + " php ps1 py rpm scr sh svg svgz swf vbs wsf xhtml xml"
                                    + " 7z gz rar tar tgz zip mov mp3 mp4")
                            .split(" "));

    private static final Set<String> OFFICE_FILES =
            Set.of("doc docm docx odp ods odt ppt pptm pptx rtf xls xlsm xlsx".split(" "));

    /**
     * The download name for a file of this type: without a path or characters that file systems
     * refuse, and with the type's extension. Empty if the extension claims a different type. A
     * picture may have another picture's extension, and an office document another office
     * extension, because programs mix them up.
     */
    static Optional<String> downloadName(FileType type, String name) {
        String plain = UNSAFE.matcher(name.substring(lastFolder(name) + 1)).replaceAll("").strip();
        Matcher parts = EXTENSION.matcher(plain);
        if (!parts.matches()) {
            return Optional.of(withExtension(plain, type));
        }
        String extension = parts.group(2).toLowerCase(Locale.ROOT);
        boolean isPicture = OTHER_PICTURES.contains(extension) || isPictureType(extension);
        boolean isOffice = OFFICE_FILES.contains(extension);
        if (type.extensions().contains(extension)
                || (type.isPicture() && isPicture)
                || (type.isOffice() && isOffice)) {
            return Optional.of(withExtension(parts.group(1), type));
        }
        boolean isOtherType =
                isPicture
                        || isOffice
                        || OTHER_FILES.contains(extension)
                        || FileType.PDF.extensions().contains(extension);
        return isOtherType ? Optional.empty() : Optional.of(withExtension(plain, type));
    }

    private static boolean isPictureType(String extension) {
        return Stream.of(FileType.values())
                .filter(FileType::isPicture)
                .anyMatch(type -> type.extensions().contains(extension));
    }

    private static int lastFolder(String name) {
        return Math.max(name.lastIndexOf('/'), name.lastIndexOf('\\'));
    }

    private static String withExtension(String stem, FileType type) {
        String shown = stem.replaceFirst("^[. ]+", "").strip();
        int length = Math.min(shown.length(), MAX_CHARACTERS);
        if (length > 0 && Character.isHighSurrogate(shown.charAt(length - 1))) {
            length--;
        }
        String kept = shown.substring(0, length).strip();
        return (kept.isEmpty() ? "file" : kept) + "." + type.extension();
    }
}
