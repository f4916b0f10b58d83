package com.rechain.dao.media.picture.worker.vips;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import com.rechain.dao.media.picture.TestProfiles;
import com.rechain.dao.media.picture.worker.encoder.ColourTest;
import com.rechain.dao.media.picture.worker.encoder.Encoder;
import com.rechain.dao.media.picture.worker.system.NativeLibrary;
import java.awt.color.ColorSpace;
import java.awt.color.ICC_Profile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Runs where libvips is installed, as it is in the images. */
class VipsColourTest extends ColourTest {
    private static Encoder encoder;

    @BeforeAll
    static void load() {
        try {
            encoder = new VipsEncoder();
        } catch (IllegalArgumentException e) {
            abort("libvips is not installed: " + e.getMessage());
        }
    }

    @Override
    protected Encoder encoder() {
        return encoder;
    }

    @Test
    void onlyAProfileThatChangesNoColourIsTakenForSrgb() {
        NativeLibrary vips = NativeLibrary.load(VipsEncoder.LIBRARY);
        byte[] linear = ICC_Profile.getInstance(ColorSpace.CS_LINEAR_RGB).getData();

        assertThat(SrgbProfile.is(vips, TestProfiles.srgb())).isTrue();
        assertThat(SrgbProfile.is(vips, TestProfiles.displayP3())).isFalse();
        assertThat(SrgbProfile.is(vips, linear)).isFalse();
        assertThat(SrgbProfile.is(vips, TestProfiles.linearGrey())).isFalse();
    }
}
