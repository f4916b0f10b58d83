package com.rechain.dao.e2e.people;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.e2e.support.Verifier;
import com.rechain.dao.e2e.support.Vote;
import com.rechain.dao.tally.record.ArchiveFile;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/** The files of a meeting's archive, from which a test makes forgeries. */
record MeetingZip(Map<String, byte[]> files) {

    static MeetingZip of(byte[] zip) throws IOException {
        Map<String, byte[]> files = new LinkedHashMap<>();
        try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(zip))) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                files.put(entry.getName(), in.readAllBytes());
            }
        }
        return new MeetingZip(files);
    }

    /** A copy in which a file of one vote has {@code forged} in place of {@code genuine}. */
    MeetingZip with(Vote vote, ArchiveFile file, String genuine, String forged) throws IOException {
        String name = ArchiveFile.ofVote(vote.proposalId());
        MeetingZip nested = of(files.get(name));
        String text = new String(nested.files.get(file.path()), UTF_8);
        assertThat(text).contains(genuine);
        nested.files.put(file.path(), text.replace(genuine, forged).getBytes(UTF_8));
        MeetingZip copy = without(vote);
        copy.files.put(name, nested.bytes());
        return copy;
    }

    MeetingZip without(Vote vote) {
        Map<String, byte[]> others = new LinkedHashMap<>(files);
        others.remove(ArchiveFile.ofVote(vote.proposalId()));
        return new MeetingZip(others);
    }

    /** The verifier's output. */
    String verify(Path folder) throws IOException {
        return Verifier.check(Files.write(folder.resolve("meeting.zip"), bytes()));
    }

    private byte[] bytes() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream out = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                out.putNextEntry(new ZipEntry(file.getKey()));
                out.write(file.getValue());
            }
        }
        return bytes.toByteArray();
    }
}
