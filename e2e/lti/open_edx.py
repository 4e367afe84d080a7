"""Open edX's own LTI platform code, with a stand-in for the rest of Open edX: one course, one block, 30 learners.

    python open_edx.py PORT TOOL_ORIGIN CERTIFICATE KEY

/course?user=u-7            a course page with the tool in a frame. With role=staff, a teacher opens it,
                            and with deep=1 the teacher picks the block's content
/info, /grades, /links      the registration, and what the tool has sent, as JSON
"""

import ssl
import sys
from html import escape
from socketserver import ThreadingMixIn
from types import SimpleNamespace
from wsgiref.simple_server import WSGIRequestHandler, WSGIServer, make_server

import django
from django.conf import settings

PORT, TOOL, CERTIFICATE, KEY = sys.argv[1:]
BASE = f"https://127.0.0.1:{PORT}"

settings.configure(
    DEBUG=True,
    SECRET_KEY="only for tests",
    ALLOWED_HOSTS=["127.0.0.1"],
    ROOT_URLCONF=__name__,
    USE_TZ=True,
    PLATFORM_NAME="Open edX",
    LMS_ROOT_URL=BASE,
    USAGE_ID_PATTERN="(?P<usage_id>[^/]+)",
    DATABASES={"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": "edx.sqlite"}},
    DEFAULT_AUTO_FIELD="django.db.models.AutoField",
    TEMPLATES=[{"BACKEND": "django.template.backends.django.DjangoTemplates", "APP_DIRS": True}],
    INSTALLED_APPS=[
        "django.contrib.auth",
        "django.contrib.contenttypes",
        "django.contrib.sessions",
        "config_models",
        "django_filters",
        "rest_framework",
        "lti_consumer.apps.LTIConsumerApp",
    ],
    MIDDLEWARE=[
        "edx_django_utils.cache.middleware.RequestCacheMiddleware",
        "django.contrib.sessions.middleware.SessionMiddleware",
        "django.contrib.auth.middleware.AuthenticationMiddleware",
    ],
)

# The platform code asks the rest of Open edX through this module. It has to be replaced before Django loads the code.
from lti_consumer.plugin import compat

GRADES = []
BLOCK = SimpleNamespace(
    weight=10,
    display_name="Lab",
    has_score=True,
    accept_grades_past_due=True,
    lti_1p3_passport_id=None,
    context_id="c-1",
    scope_ids=SimpleNamespace(usage_id="block"),
    is_past_due=lambda: False,
    max_score=lambda: 10,
    set_user_module_score=lambda user, score, *_: GRADES.append({"user": user, "score": score}),
)
compat.load_enough_xblock = compat.load_block_as_user = lambda _location: BLOCK
compat.get_user_from_external_user_id = lambda user: user
compat.user_has_studio_write_access = lambda *_: True
compat.get_course_members = lambda _course: {
    n: {"id": n, "external_id": f"u-{n}", "name": f"Learner {n}", "email": f"u{n}@example.org", "roles": ["student"]}
    for n in range(1, 31)
}

django.setup()

from django.core.management import call_command
from django.core.wsgi import get_wsgi_application
from django.http import HttpResponse, JsonResponse
from django.urls import include, path
from lti_consumer.api import get_lti_1p3_launch_start_url
from lti_consumer.data import Lti1p3LaunchData
from lti_consumer.models import CourseAllowPIISharingInLTIFlag, LtiConfiguration, LtiDlContentItem
from lti_consumer.plugin.views import LtiNrpsContextMembershipViewSet
from opaque_keys.edx.keys import UsageKey

LtiNrpsContextMembershipViewSet.attach_external_user_ids = lambda *_: None
call_command("migrate", run_syncdb=True, verbosity=0)

# These are the values that `halab lti add openedx` shows.
LAUNCH = f"{TOOL}/lti/launch"
configuration = LtiConfiguration.objects.create(
    location=UsageKey.from_string("block-v1:T+HA+1+type@lti_consumer+block@lab"),
    version="lti_1p3",
    config_store="CONFIG_ON_DB",
    lti_1p3_oidc_url=f"{TOOL}/lti/login",
    lti_1p3_launch_url=LAUNCH,
    lti_1p3_redirect_uris=[LAUNCH],
    lti_advantage_ags_mode="declarative",
    lti_advantage_enable_nrps=True,
    lti_advantage_deep_linking_enabled=True,
    lti_advantage_deep_linking_launch_url=LAUNCH,
)
configuration.refresh_from_db()
CourseAllowPIISharingInLTIFlag.objects.create(course_id=configuration.location.course_key, enabled=True)
passport = configuration.lti_1p3_passport
passport.lti_1p3_tool_keyset_url = f"{TOOL}/lti/jwks"
passport.save()


def course(request):
    user = request.GET["user"]
    is_picking = "deep" in request.GET
    picked = None if is_picking else LtiDlContentItem.objects.first()
    launch = Lti1p3LaunchData(
        user_id=user,
        user_role=request.GET.get("role", "student"),
        name=request.GET.get("name", user),
        config_id=configuration.config_id,
        resource_link_id=str(configuration.location),
        context_id="c-1",
        context_title="Distributed systems",
    )
    url = get_lti_1p3_launch_start_url(launch, deep_link_launch=is_picking, dl_content_id=picked and picked.id)
    frame = f'<iframe title="Lab" src="{escape(url)}" style="width: 100%; height: 300px"></iframe>'
    return HttpResponse(f'<!doctype html><html lang="en"><title>Course</title><link rel="icon" href="data:,">{frame}')


def info(_request):
    api = f"{BASE}/api/lti_consumer/v1"
    return JsonResponse(
        {
            "clientId": passport.lti_1p3_client_id,
            "tokenUrl": f"{api}/token/{passport.passport_id}",
            "jwksUrl": f"{api}/public_keysets/{passport.passport_id}",
        }
    )


def links(_request):
    return JsonResponse(list(LtiDlContentItem.objects.values_list("attributes", flat=True)), safe=False)


urlpatterns = [
    path("course", course),
    path("info", info),
    path("links", links),
    path("grades", lambda _request: JsonResponse(GRADES, safe=False)),
    path("api/", include("lti_consumer.plugin.urls")),
]


class Server(ThreadingMixIn, WSGIServer):
    daemon_threads = True


class Handler(WSGIRequestHandler):
    def get_environ(self):
        return {**super().get_environ(), "HTTPS": "on"}


server = make_server("127.0.0.1", int(PORT), get_wsgi_application(), Server, Handler)
tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
tls.load_cert_chain(CERTIFICATE, KEY)
# A browser opens connections in advance. Their handshakes must not keep the server from accepting others.
server.socket = tls.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
print("ready", flush=True)
server.serve_forever()
