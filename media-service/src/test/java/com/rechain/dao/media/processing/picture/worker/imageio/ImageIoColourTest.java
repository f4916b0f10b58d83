package com.rechain.dao.media.processing.picture.worker.imageio;

import com.rechain.dao.media.processing.picture.worker.encoder.ColourTest;
import com.rechain.dao.media.processing.picture.worker.encoder.VariantEncoder;
import java.io.IOException;
import org.junit.jupiter.api.BeforeAll;

class ImageIoColourTest extends ColourTest {
    private static VariantEncoder encoder;

    @BeforeAll
    static void load() throws IOException {
        encoder = new ImageIoEncoder();
    }

    @Override
    protected VariantEncoder encoder() {
        return encoder;
    }
}
