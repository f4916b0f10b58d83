package com.rechain.dao.media.processing.picture.worker.imageio;

import com.rechain.dao.media.processing.picture.worker.encoder.Encoder;
import com.rechain.dao.media.processing.picture.worker.encoder.EncoderTest;
import java.io.IOException;
import org.junit.jupiter.api.BeforeAll;

class ImageIoEncoderTest extends EncoderTest {
    private static Encoder encoder;

    @BeforeAll
    static void load() throws IOException {
        encoder = new ImageIoEncoder();
    }

    @Override
    protected Encoder encoder() {
        return encoder;
    }
}
