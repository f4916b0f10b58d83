package com.rechain.dao.user.shared.picture;

import static java.lang.annotation.ElementType.FIELD;
import static java.lang.annotation.ElementType.PARAMETER;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import com.rechain.dao.platform.file.FileKey;
import jakarta.validation.Constraint;
import jakarta.validation.ConstraintValidator;
import jakarta.validation.ConstraintValidatorContext;
import jakarta.validation.Payload;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;
import org.jspecify.annotations.Nullable;

/** The value must be the file key of an uploaded picture. Null is valid. */
@Target({FIELD, PARAMETER})
@Retention(RUNTIME)
@Constraint(validatedBy = PictureKey.Check.class)
public @interface PictureKey {
    /** The pattern of picture keys, for the OpenAPI document. */
    String FORM = "^[a-z2-7]{32}-[1-9][0-9]{0,4}x[1-9][0-9]{0,4}-[0-9a-f]{6}$";

    /** An example key for the OpenAPI document. */
    String EXAMPLE = "mfrggzdfmztwq2lknnwg23tpobyxe43u-1600x1200-a3b18c";

    String message() default "must be the key of an uploaded picture";

    Class<?>[] groups() default {};

    Class<? extends Payload>[] payload() default {};

    /** The check behind {@link PictureKey}. */
    class Check implements ConstraintValidator<PictureKey, PictureChange> {
        @Override
        public boolean isValid(@Nullable PictureChange value, ConstraintValidatorContext context) {
            return value == null || value.key() == null || isPicture(value.key());
        }

        static boolean isPicture(String key) {
            return FileKey.parse(key).filter(parsed -> parsed.picture() != null).isPresent();
        }
    }
}
