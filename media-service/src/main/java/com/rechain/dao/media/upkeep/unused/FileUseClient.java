package com.rechain.dao.media.upkeep.unused;

import com.rechain.dao.platform.domain.fileuse.FileUseRequest;
import com.rechain.dao.platform.domain.proposalservice.ProposalServiceApi;
import com.rechain.dao.platform.domain.userservice.SpacesApi;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/**
 * Asks user-service and proposal-service which files are in use: as pictures of people and spaces,
 * or in texts.
 */
@ApplicationScoped
public class FileUseClient {
    /** The maximum number of files in one request. */
    public static final int MAX_FILES = 500;

    private final SpacesApi users;
    private final ProposalServiceApi proposals;

    FileUseClient(@RestClient SpacesApi users, @RestClient ProposalServiceApi proposals) {
        this.users = users;
        this.proposals = proposals;
    }

    /**
     * Filters {@code hashes} to the files that are in use. Throws if one of the services gives no
     * clear answer, so that a missing answer never looks like "not in use".
     */
    public Set<String> findUsed(Collection<String> hashes) {
        FileUseRequest request = new FileUseRequest(List.copyOf(hashes));
        Set<String> used = new HashSet<>(users.usedFiles(request).used());
        used.addAll(proposals.usedFiles(request).used());
        return used;
    }
}
