package com.rechain.dao.media.processing.format;

import static com.rechain.dao.media.processing.format.structure.BadFileException.refuseIf;

import com.rechain.dao.media.processing.format.FileVerdict.Accepted;
import com.rechain.dao.media.processing.format.FileVerdict.Refused;
import com.rechain.dao.media.processing.format.document.BinaryOfficeFile;
import com.rechain.dao.media.processing.format.document.OfficeArchive;
import com.rechain.dao.media.processing.format.document.PdfFile;
import com.rechain.dao.media.processing.format.document.TextFile;
import com.rechain.dao.media.processing.format.structure.BadFileException;
import com.rechain.dao.media.processing.format.structure.BadFileException.Flaw;
import com.rechain.dao.media.processing.format.structure.PictureHeader;
import com.rechain.dao.media.processing.format.structure.PolyglotCheck;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Detects the type of a received file from its content, and refuses files that are not safe to
 * decode or to pass on. No picture is decoded here.
 */
public final class FileCheck {
    /** The maximum pixel count of a picture, such as 7,300 x 5,475. */
    public static final long MAX_PIXELS = 40_000_000;

    /** The longest side that a JPEG can have. File keys have no room for more. */
    private static final long LONGEST_SIDE = 65_535;

    private FileCheck() {}

    /**
     * Checks a complete file.
     *
     * @param name the uploaded file name, possibly with a path; empty if there is none
     */
    public static FileVerdict check(Path received, String name) {
        try (FileChannel channel = FileChannel.open(received);
                Arena arena = Arena.ofConfined()) {
            ByteBuffer file =
                    channel.map(MapMode.READ_ONLY, 0, channel.size(), arena).asByteBuffer();
            return check(received, file, name);
        } catch (BadFileException e) {
            return new Refused(e.flaw());
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to read a received file", e);
        }
    }

    /** Reads the header of a picture. Throws {@link BadFileException}. */
    public static PictureHeader header(FileType picture, ByteBuffer file) {
        return switch (picture) {
            case JPEG -> PictureHeader.ofJpeg(file);
            case PNG -> PictureHeader.ofPng(file);
            case WEBP -> PictureHeader.ofWebp(file);
            default -> throw new IllegalArgumentException("A document has no pixels.");
        };
    }

    private static FileVerdict check(Path path, ByteBuffer file, String name) throws IOException {
        byte[] first = new byte[Math.min(FileType.FIRST_BYTES, file.limit())];
        file.get(0, first);
        Optional<FileType> bySignature = FileType.of(first);
        if (bySignature.isPresent()) {
            return checkContentAndName(bySignature.get(), file, name);
        }
        if (OfficeArchive.hasSignature(file)) {
            return checkOfficeType(OfficeArchive.check(path), name);
        }
        if (BinaryOfficeFile.hasSignature(file)) {
            return checkOfficeType(BinaryOfficeFile.check(file), name);
        }
        Optional<FileType> namedText = FileType.ofName(name).filter(FileType::isText);
        boolean isText = TextFile.isText(file);
        // A text may quote the header of a PDF.
        if (PdfFile.hasHeader(file) && !(isText && namedText.isPresent())) {
            return checkContentAndName(FileType.PDF, file, name);
        }
        // Checks the extension, because SVG, HTML and scripts are text too.
        return isText && checkName(namedText.orElse(FileType.TXT), name) instanceof Accepted text
                ? text
                : new Refused(Flaw.NOT_SUPPORTED);
    }

    private static FileVerdict checkContentAndName(FileType type, ByteBuffer file, String name) {
        if (type == FileType.PDF) {
            refuseIf(PolyglotCheck.isArchive(file), Flaw.DISGUISED);
            PdfFile.check(file);
        } else {
            checkPicture(type, file);
        }
        return checkName(type, name);
    }

    private static FileVerdict checkOfficeType(String contentType, String name) {
        return FileType.ofContentType(contentType)
                .filter(FileType::isOffice)
                .map(type -> checkName(type, name))
                .orElse(new Refused(Flaw.NOT_SUPPORTED));
    }

    private static FileVerdict checkName(FileType type, String name) {
        return FileExtensionCheck.downloadName(type, name)
                .<FileVerdict>map(fitting -> new Accepted(type, fitting))
                .orElse(new Refused(Flaw.DISGUISED));
    }

    private static void checkPicture(FileType type, ByteBuffer file) {
        PictureHeader header = header(type, file);
        boolean isTooLong = Math.max(header.width(), header.height()) > LONGEST_SIDE;
        refuseIf(isTooLong || header.width() * header.height() > MAX_PIXELS, Flaw.TOO_MANY_PIXELS);
        refuseIf(PolyglotCheck.isPolyglot(file), Flaw.DISGUISED);
    }
}
