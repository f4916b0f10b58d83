package com.rechain.dao.media.upkeep.personaldata;

import com.rechain.dao.media.storage.file.FileCatalogue;
import com.rechain.dao.media.storage.file.StorageQuotas;
import com.rechain.dao.media.upload.PartialUploads;
import com.rechain.dao.platform.domain.personaldata.PersonalDataRemoval;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.UUID;

/**
 * Deletes a closed account's profile pictures and incomplete uploads. Files used in texts stay, but
 * are no longer linked to the user. Unused files are removed within minutes.
 */
@ApplicationScoped
class ClosedAccountCleanup implements PersonalDataRemoval {
    private final FileCatalogue files;
    private final PartialUploads uploads;
    private final StorageQuotas quotas;

    ClosedAccountCleanup(FileCatalogue files, PartialUploads uploads, StorageQuotas quotas) {
        this.files = files;
        this.uploads = uploads;
        this.quotas = quotas;
    }

    @Override
    public void remove(UUID personId) {
        files.anonymizeUploader(personId);
        uploads.removeAll(personId);
        quotas.deleteUsage(personId);
    }
}
