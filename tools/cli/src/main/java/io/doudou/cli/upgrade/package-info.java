/**
 * What {@code doudou upgrade} knows: where the build files of Maven and Gradle name the version of
 * Doudou and its defaults. Begin with {@link io.doudou.cli.upgrade.UpgradePlan}.
 */
@NullMarked
package io.doudou.cli.upgrade;

import org.jspecify.annotations.NullMarked;
