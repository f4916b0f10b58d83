package com.rechain.dao.media;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.util.Optional;

/** The configuration of files: {@code dao.media.*}. */
@ConfigMapping(prefix = "dao.media")
public interface MediaConfig {
    /** Where files are stored. */
    @WithDefault("folder")
    Store store();

    /** The folder for files, which all instances share. Without it, a temporary one is used. */
    Optional<String> folder();

    /** The bucket for files, if {@link #store} is {@code s3}. */
    S3 s3();

    /** How many megabytes a person can upload on one day (UTC). */
    @Min(1)
    @WithDefault("200")
    int megabytesPerDay();

    /** How many megabytes the files of a space can take up. */
    @Min(1)
    @WithDefault("10000")
    int megabytesPerSpace();

    /** How many uploads an instance receives and encodes at the same time. */
    @Min(1)
    @Max(1_000)
    @WithDefault("200")
    int uploadsAtOnce();

    /** How long a request may take to send its file. */
    @WithDefault("5m")
    Duration receiveWithin();

    /** How long an upload in parts can be continued. */
    @WithDefault("P1D")
    Duration continueWithin();

    /**
     * Signs the addresses of files in private spaces. All instances need the same. By default it is
     * derived from the internal secret.
     */
    Optional<@Size(min = 32) String> signingSecret();

    /** How long a signed address works at least. It is rounded up to a full hour. */
    @WithDefault("1h")
    Duration signedFor();

    /** The processes that decode pictures. */
    Decoders decoders();

    /** How unused files are found. */
    Unused unused();

    /** The virus scanner. */
    Clamd clamd();

    /** A kind of storage. */
    enum Store {
        FOLDER,
        S3
    }

    /** An S3-compatible storage. Without keys, those of the environment are used. */
    interface S3 {
        Optional<String> bucket();

        /** What the names of all objects begin with. */
        Optional<String> prefix();

        @WithDefault("us-east-1")
        String region();

        /** The address of the storage, if it is not that of AWS. */
        Optional<String> endpoint();

        /** Whether the bucket is in the path of the address, and not in its host name. */
        @WithDefault("false")
        boolean pathStyle();

        Optional<String> accessKey();

        Optional<String> secretKey();
    }

    /** The processes that decode pictures. One that is lost or too slow is replaced. */
    interface Decoders {
        /** How many pictures an instance decodes at the same time. */
        @Min(1)
        @Max(64)
        @WithDefault("2")
        int processes();

        /** How long a picture may take. */
        @WithDefault("10s")
        Duration limit();

        /** How long a picture waits for a free process. */
        @WithDefault("5s")
        Duration patience();

        /** How much memory a process may allocate. */
        @Min(256)
        @WithDefault("768")
        int megabytes();

        /** Whether libvips is used where it is installed. */
        @WithDefault("true")
        boolean vips();
    }

    /** How unused files are found. */
    interface Unused {
        /** How often each instance looks for files that are due. */
        @WithDefault("1m")
        Duration every();

        /**
         * How long after its upload a file is asked about, and how long it is until the next time.
         * An unused one is removed the second time.
         */
        @WithDefault("12h")
        Duration pause();

        /** How long an instance reserves the files that it asks about. */
        @WithDefault("5m")
        Duration lease();
    }

    /** The virus scanner clamd, which is asked over TCP. */
    interface Clamd {
        /** Its host. Without one, files are not scanned. */
        Optional<String> host();

        @Min(1)
        @Max(65_535)
        @WithDefault("3310")
        int port();

        /** How long it may take to answer. */
        @WithDefault("20s")
        Duration timeout();
    }
}
