package com.rechain.dao.user.identity.personaldata;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.platform.domain.personaldata.PersonalDataDocuments;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.UUID;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jboss.logging.Logger;

/** Streams a ZIP file with a user's personal data from this service and the other services. */
@ApplicationScoped
class PersonalDataZipWriter {
    private static final Logger LOG = Logger.getLogger(PersonalDataZipWriter.class);
    private static final int BUFFER_BYTES = 32_768;

    private final PersonalDataDocuments documents;
    private final RemoteParts remote;
    private final Clock clock;

    PersonalDataZipWriter(PersonalDataDocuments documents, RemoteParts remote, Clock clock) {
        this.documents = documents;
        this.remote = remote;
        this.clock = clock;
    }

    /**
     * Checks whether all parts can be read at the moment.
     *
     * @throws IOException if a service does not respond
     */
    void check(UUID personId) throws IOException {
        for (RemoteDataFile part : RemoteDataFile.values()) {
            remote.check(part, personId);
        }
    }

    /**
     * Writes the archive.
     *
     * @throws IOException if a part cannot be read, or the caller has disconnected. The partial
     *     output is then not a valid ZIP file
     */
    void write(AccountView account, String readme, OutputStream output) throws IOException {
        // Deliberately not closed on failure, because closing would complete the file.
        ZipOutputStream zip =
                new ZipOutputStream(new BufferedOutputStream(output, BUFFER_BYTES), UTF_8);
        Instant now = clock.instant();
        begin(zip, "README.txt", now);
        zip.write(readme.getBytes(UTF_8));
        begin(zip, "account.json", now);
        writeOwnPart(account.id(), zip);
        for (RemoteDataFile part : RemoteDataFile.values()) {
            begin(zip, part.file(), now);
            remote.copy(part, account.id(), zip);
        }
        zip.finish();
        zip.flush();
    }

    private void writeOwnPart(UUID personId, ZipOutputStream zip) throws IOException {
        try {
            documents.write(personId, zip);
        } catch (RuntimeException e) {
            LOG.errorf(e, "Failed to read the data of user %s; their archive breaks off", personId);
            throw e;
        }
    }

    /** Starts a ZIP entry, which also ends the previous one. */
    private static void begin(ZipOutputStream zip, String name, Instant now) throws IOException {
        ZipEntry entry = new ZipEntry(name);
        entry.setTimeLocal(LocalDateTime.ofInstant(now, ZoneOffset.UTC));
        zip.putNextEntry(entry);
    }
}
