package com.rechain.dao.tally.verify;

import com.rechain.dao.tally.note.Fingerprint;
import com.rechain.dao.tally.note.NoteKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The log's public keys from {@code --key}, given in full or as fingerprints. */
record TrustedKeys(List<NoteKey> fullKeys, List<Fingerprint> fingerprints) {
    static TrustedKeys parse(List<String> typed) throws CannotVerifyException {
        List<NoteKey> whole = new ArrayList<>();
        List<Fingerprint> fingerprints = new ArrayList<>();
        for (String text : typed) {
            Optional<NoteKey> key = NoteKey.parse(text.strip());
            Optional<Fingerprint> fingerprint = Fingerprint.parse(text);
            if (key.isEmpty() && fingerprint.isEmpty()) {
                throw new CannotVerifyException(
                        text
                                + " is no verifier key, which has the form name+id+key, and no fingerprint, which has 32 digits and letters.");
            }
            key.ifPresent(whole::add);
            // After a restore, the same key has another name.
            key.map(NoteKey::fingerprint).ifPresent(fingerprints::add);
            fingerprint.ifPresent(fingerprints::add);
        }
        return new TrustedKeys(whole, fingerprints);
    }

    boolean isEmpty() {
        return fullKeys.isEmpty() && fingerprints.isEmpty();
    }

    /** The whole keys, and those of {@code offered} that have one of the fingerprints. */
    List<NoteKey> among(List<NoteKey> offered) {
        return Stream.concat(
                        fullKeys.stream(),
                        offered.stream().filter(key -> fingerprints.contains(key.fingerprint())))
                .toList();
    }
}
