/** These tables have no tenants, unlike others of this module. */
@Shared
package io.doudou.data.library;

import io.doudou.data.Shared;
