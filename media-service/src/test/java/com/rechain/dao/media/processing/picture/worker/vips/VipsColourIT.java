package com.rechain.dao.media.processing.picture.worker.vips;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import com.rechain.dao.media.processing.format.FileType;
import com.rechain.dao.media.processing.picture.TestPictures;
import com.rechain.dao.media.processing.picture.TestProfiles;
import com.rechain.dao.media.processing.picture.worker.encoder.ColourTest;
import com.rechain.dao.media.processing.picture.worker.encoder.VariantEncoder;
import com.rechain.dao.media.processing.picture.worker.system.NativeLibrary;
import java.awt.color.ColorSpace;
import java.awt.color.ICC_Profile;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs where libvips is installed, as it is in the images. */
class VipsColourIT extends ColourTest {
    private static VariantEncoder encoder;

    @BeforeEach
    void load() {
        try {
            if (encoder == null) {
                encoder = new VipsEncoder();
            }
        } catch (IllegalArgumentException e) {
            abort("needs libvips (apt-get install libvips42): " + e.getMessage());
        }
    }

    @Override
    protected VariantEncoder encoder() {
        return encoder;
    }

    /** A conversion would round some of the colours. */
    @Test
    void aPictureInSrgbIsNotConverted() {
        byte[] plain = TestPictures.noise(300, 300);
        byte[] described = TestProfiles.inPng(roundedSrgb(), plain);

        assertThat(encoder.encode(FileType.PNG, described))
                .usingRecursiveComparison()
                .isEqualTo(encoder.encode(FileType.PNG, plain));
    }

    @Test
    void onlyAProfileThatChangesNoColourIsTakenForSrgb() {
        NativeLibrary vips = NativeLibrary.load(VipsEncoder.LIBRARY);
        byte[] linear = ICC_Profile.getInstance(ColorSpace.CS_LINEAR_RGB).getData();

        assertThat(SrgbProfile.isSrgb(vips, TestProfiles.srgb())).isTrue();
        assertThat(SrgbProfile.isSrgb(vips, TestProfiles.displayP3())).isFalse();
        assertThat(SrgbProfile.isSrgb(vips, linear)).isFalse();
        assertThat(SrgbProfile.isSrgb(vips, TestProfiles.linearGrey())).isFalse();
    }

    /** Programs write the numbers of sRGB with small differences. */
    private static byte[] roundedSrgb() {
        ICC_Profile profile = ICC_Profile.getInstance(TestProfiles.srgb());
        ByteBuffer red = ByteBuffer.wrap(profile.getData(ICC_Profile.icSigRedColorantTag));
        int firstNumber = 8;
        red.putInt(firstNumber, red.getInt(firstNumber) + 20);
        profile.setData(ICC_Profile.icSigRedColorantTag, red.array());
        return profile.getData();
    }
}
