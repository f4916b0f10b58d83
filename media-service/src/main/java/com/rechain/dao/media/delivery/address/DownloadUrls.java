package com.rechain.dao.media.delivery.address;

import com.rechain.dao.media.MediaProblem;
import com.rechain.dao.media.delivery.address.AddressesView.Address;
import com.rechain.dao.media.storage.file.FileView;
import com.rechain.dao.media.storage.file.ReadableFile;
import com.rechain.dao.media.storage.file.ReadableFiles;
import com.rechain.dao.platform.domain.space.Membership;
import com.rechain.dao.platform.domain.userservice.UserServiceClient;
import com.rechain.dao.platform.file.FileKey;
import com.rechain.dao.platform.problem.ProblemException;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the download URLs of the files that a user may read; private ones are signed. */
@ApplicationScoped
public class DownloadUrls {
    private final ReadableFiles files;
    private final UserServiceClient users;
    private final DownloadUrlSigner signed;

    DownloadUrls(ReadableFiles files, UserServiceClient users, DownloadUrlSigner signed) {
        this.files = files;
        this.users = users;
        this.signed = signed;
    }

    /**
     * The URLs of the files that the user may read.
     *
     * @throws ProblemException {@code membership-unknown} if membership cannot be checked
     */
    AddressesView findUrls(List<String> keys, UUID readerId) {
        Instant expiresAt = signed.expiry();
        return new AddressesView(
                findReadable(keys, readerId).stream()
                        .map(file -> address(file, expiresAt))
                        .toList());
    }

    /**
     * The files that the user may read, in the order of their keys.
     *
     * @throws ProblemException {@code membership-unknown} if membership cannot be checked
     */
    public List<ReadableFile> findReadable(List<String> keys, UUID readerId) {
        Set<FileKey> wanted =
                keys.stream()
                        .flatMap(key -> FileKey.parse(key).stream())
                        .collect(Collectors.toCollection(LinkedHashSet::new));
        Map<FileKey, ReadableFile> found =
                files.find(wanted).stream()
                        .collect(Collectors.toMap(ReadableFile::key, Function.identity()));
        Map<UUID, Boolean> memberBySpace = new HashMap<>();
        return wanted.stream()
                .flatMap(key -> Stream.ofNullable(found.get(key)))
                .filter(file -> mayRead(file, readerId, memberBySpace))
                .toList();
    }

    private boolean mayRead(ReadableFile file, UUID readerId, Map<UUID, Boolean> memberBySpace) {
        UUID spaceId = file.spaceId();
        return file.isPublic()
                || spaceId == null
                || memberBySpace.computeIfAbsent(spaceId, space -> isMember(space, readerId));
    }

    private Address address(ReadableFile file, Instant expiresAt) {
        String key = file.key().toString();
        return file.isPublic()
                ? new Address(key, FileView.path(file.key()), null, null)
                : new Address(key, "/files/" + key, signed.query(file.key(), expiresAt), expiresAt);
    }

    private boolean isMember(UUID spaceId, UUID readerId) {
        return switch (users.membership(spaceId, readerId)) {
            case Membership.Member _ -> true;
            case Membership.NotMember _ -> false;
            case Membership.Unknown _ ->
                    throw new ProblemException(MediaProblem.membershipUnknown());
        };
    }
}
