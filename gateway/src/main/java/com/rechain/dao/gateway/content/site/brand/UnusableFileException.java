package com.rechain.dao.gateway.content.site.brand;

/** Thrown if a brand file cannot be used; stops the gateway's start and says why. */
final class UnusableFileException extends RuntimeException {
    /**
     * @param file the name of the file
     * @param reason what is wrong and how to mend it, without a full stop at the end
     */
    UnusableFileException(String file, String reason) {
        super(
                "%s in dao.brand.folder (DAO_BRAND_FOLDER) cannot be used: %s."
                        .formatted(file, reason));
    }
}
