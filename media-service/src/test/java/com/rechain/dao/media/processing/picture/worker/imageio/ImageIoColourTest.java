package com.rechain.dao.media.processing.picture.worker.imageio;

import com.rechain.dao.media.processing.picture.worker.encoder.ColourTest;
import com.rechain.dao.media.processing.picture.worker.encoder.Encoder;
import java.io.IOException;
import org.junit.jupiter.api.BeforeAll;

class ImageIoColourTest extends ColourTest {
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
