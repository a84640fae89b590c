package objectstore_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/objectstore"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// The errors that the services document for requests on objects and for listings, by HTTP status.
var (
	// https://docs.aws.amazon.com/AmazonS3/latest/API/ErrorResponses.html
	s3Errors = map[int]string{
		301: "PermanentRedirect",
		304: "NotModified",
		307: "Redirect TemporaryRedirect",
		400: `AuthorizationHeaderMalformed BadDigest CredentialsNotSupported EntityTooLarge EntityTooSmall ExpiredToken
			IllegalLocationConstraintException IncompleteBody InvalidArgument InvalidBucketName InvalidDigest
			InvalidEncryptionAlgorithmError InvalidPart InvalidPartOrder InvalidRequest InvalidStorageClass InvalidToken
			InvalidURI KeyTooLongError KMS.DisabledException KMS.InvalidKeyUsageException KMS.KMSInvalidStateException
			KMS.NotFoundException MalformedXML MaxMessageLengthExceeded MetadataTooLarge MissingRequestBodyError
			MissingSecurityHeader RequestTimeout TokenRefreshRequired UnexpectedContent XAmzContentSHA256Mismatch`,
		403: `AccessDenied AccountProblem AllAccessDisabled InvalidAccessKeyId InvalidObjectState InvalidPayer
			InvalidSecurity NotSignedUp RequestTimeTooSkewed SignatureDoesNotMatch`,
		404: "NoSuchBucket NoSuchKey NoSuchUpload NoSuchVersion",
		405: "MethodNotAllowed",
		409: "ConditionalRequestConflict InvalidBucketState OperationAborted",
		411: "MissingContentLength",
		412: "PreconditionFailed",
		416: "InvalidRange",
		500: "InternalError",
		501: "NotImplemented",
		503: "ServiceUnavailable SlowDown",
	}
	// https://cloud.google.com/storage/docs/json_api/v1/status-codes
	gcsErrors = map[int]string{
		302: "found",
		303: "mediaDownloadRedirect",
		304: "notModified",
		307: "temporaryRedirect",
		400: `badRequest cloudKmsBadKey cloudKmsDecryptionKeyNotFound cloudKmsDisabledKey cloudKmsEncryptionKeyNotFound
			cloudKmsKeyLocationNotAllowed invalid invalidAltValue invalidArgument invalidParameter notDownload notUpload
			parseError required resourceIsEncryptedWithCustomerEncryptionKey turnedDown userProjectInvalid
			userProjectMissing wrongUrlForUpload`,
		401: "AuthenticationRequiredRequesterPays authError lockedDomainExpired required",
		403: `accountDisabled countryBlocked forbidden insufficientPermissions objectUnderActiveHold
			retentionPolicyNotMet sslRequired UserProjectAccessDenied UserProjectAccountProblem`,
		404: "notFound",
		405: "methodNotAllowed",
		408: "uploadBrokenConnection",
		409: "conflict",
		410: "gone",
		411: "lengthRequired",
		412: "conditionNotMet orgPolicyConstraintFailed",
		413: "uploadTooLarge",
		416: "requestedRangeNotSatisfiable",
		429: "rateLimitExceeded",
		499: "clientClosedRequest",
		500: "backendError internalError",
		502: "badGateway",
		503: "backendError",
		504: "gatewayTimeout",
	}
	// https://learn.microsoft.com/rest/api/storageservices/blob-service-error-codes, and the common codes of all APIs
	azureErrors = map[int]string{
		304: "ConditionNotMet",
		400: `BlockListTooLong ConditionHeadersNotSupported Crc64Mismatch EmptyMetadataKey InvalidAuthenticationInfo
			InvalidBlobOrBlock InvalidBlockId InvalidBlockList InvalidHeaderValue InvalidHttpVerb InvalidInput
			InvalidMd5 InvalidMetadata InvalidOperation InvalidQueryParameterValue InvalidResourceName InvalidUri
			InvalidXmlDocument InvalidXmlNodeValue Md5Mismatch MetadataTooLarge MissingRequiredHeader
			MissingRequiredQueryParameter MissingRequiredXmlNode MultipleConditionHeadersNotSupported OutOfRangeInput
			OutOfRangeQueryParameterValue RequestUrlFailedToParse UnsupportedHeader UnsupportedQueryParameter
			UnsupportedXmlNode`,
		401: "InvalidAuthenticationInfo NoAuthenticationInformation",
		403: `AccountIsDisabled AuthenticationFailed AuthorizationFailure AuthorizationPermissionMismatch
			AuthorizationProtocolMismatch AuthorizationResourceTypeMismatch AuthorizationServiceMismatch
			AuthorizationSourceIPMismatch InsufficientAccountPermissions UnauthorizedBlobOverwrite`,
		404: "BlobNotFound ContainerNotFound ResourceNotFound",
		405: "UnsupportedHttpVerb",
		409: `AccountBeingCreated BlobAlreadyExists BlobArchived BlobBeingRehydrated BlobImmutableDueToLegalHold
			BlobImmutableDueToPolicy BlobOperationNotSupported BlobTierInadequateForContentLength
			BlobUsesCustomerSpecifiedEncryption BlockCountExceedsLimit ContainerBeingDeleted ContainerDisabled
			ContentLengthLargerThanTierLimit FeatureVersionMismatch InvalidBlobType PendingCopyOperation
			ResourceAlreadyExists ResourceTypeMismatch SnapshotsPresent SystemInUse`,
		411: "MissingContentLengthHeader",
		412: "ConditionNotMet LeaseIdMismatchWithBlobOperation LeaseIdMissing LeaseLost",
		413: "RequestBodyTooLarge",
		416: "InvalidRange",
		500: "InternalError OperationTimedOut",
		503: "ServerBusy",
	}
)

// serviceText is the message of each error response.
const serviceText = "The service explains the cause."

// serviceError is an error response. Without a code, it is the page of a proxy.
type serviceError struct {
	status int
	code   string
}

// service imitates as much of an API as one object needs, and fails the requests of one call.
type service struct {
	// callOf names the call that a request belongs to.
	callOf func(*http.Request) string
	// succeed and fail write a response.
	succeed func(w http.ResponseWriter, call string)
	fail    func(w http.ResponseWriter, e serviceError)
	// missing is the response for an object that does not exist, and taken for a conditional upload to one that does.
	missing, taken serviceError
	// uploads has the calls of an upload, with the smallest content that needs them. commits create the object.
	uploads map[string]int
	commits []string
	// retained are the codes of a retention lock.
	retained string
	open     func(t *testing.T, endpoint string) objectstore.Store

	mutex sync.Mutex
	state serviceState
}

type serviceState struct {
	// call fails with err, or every call if it is empty.
	call string
	err  serviceError
	// exists reports whether the object is there. With raced, another writer creates it just before the failure.
	exists, raced bool
}

func (s *service) set(state serviceState) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.state = state
}

func (s *service) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	_, _ = io.Copy(io.Discard, r.Body)
	s.mutex.Lock()
	defer s.mutex.Unlock()
	call := s.callOf(r)
	switch fails := s.state.call == "" || s.state.call == call; {
	case fails && s.state.err.code == "":
		http.Error(w, "no route", s.state.err.status)
	case fails:
		s.state.exists = s.state.exists || s.state.raced
		s.fail(w, s.state.err)
	case !s.state.exists && (call == "stat" || call == "get"):
		s.fail(w, s.missing)
	default:
		w.Header().Set("Last-Modified", "Tue, 01 Jan 2030 00:00:00 GMT")
		w.Header().Set("ETag", `"1"`)
		s.succeed(w, call)
	}
}

func failWithXML(w http.ResponseWriter, e serviceError) {
	w.Header().Set("X-Ms-Error-Code", e.code)
	w.WriteHeader(e.status)
	_, _ = fmt.Fprintf(w, "<Error><Code>%s</Code><Message>%s</Message></Error>", e.code, serviceText)
}

func s3Service() *service {
	return &service{
		callOf: func(r *http.Request) string {
			switch query := r.URL.Query(); {
			case query.Has("list-type"):
				return "list"
			case query.Has("uploads"):
				return "begin"
			case query.Has("partNumber"):
				return "part"
			case query.Has("uploadId"):
				return map[string]string{"POST": "complete", "DELETE": "abort"}[r.Method]
			}
			return map[string]string{"HEAD": "stat", "GET": "get", "PUT": "put", "DELETE": "delete"}[r.Method]
		},
		succeed: func(w http.ResponseWriter, call string) {
			switch call {
			case "abort":
				w.WriteHeader(http.StatusNoContent)
			case "list":
				_, _ = io.WriteString(w, "<Result><Contents><Key>some/prefix/a</Key></Contents></Result>")
			default: // It is also the content of the object.
				_, _ = io.WriteString(w, "<Result><Bucket>backups</Bucket><UploadId>1</UploadId></Result>")
			}
		},
		fail: failWithXML, missing: serviceError{404, "NoSuchKey"}, taken: serviceError{412, "PreconditionFailed"},
		uploads: map[string]int{"put": 1, "begin": part, "part": part, "complete": part},
		commits: []string{"put", "complete"},
		open:    func(t *testing.T, endpoint string) objectstore.Store { return newS3(t, options(endpoint), nil) },
	}
}

func gcsService() *service {
	return &service{
		callOf: func(r *http.Request) string {
			switch query := r.URL.Query(); {
			case query.Has("upload_id"):
				return map[string]string{"POST": "chunk", "DELETE": "abort"}[r.Method]
			case query.Has("uploadType"):
				return map[string]string{"multipart": "put", "resumable": "begin"}[query.Get("uploadType")]
			case strings.HasSuffix(r.URL.Path, "/o"):
				return "list"
			case query.Get("alt") == "media":
				return "get"
			}
			return map[string]string{"GET": "stat", "DELETE": "delete"}[r.Method]
		},
		succeed: func(w http.ResponseWriter, _ string) {
			w.Header().Set("Location", "http://session.invalid/upload?upload_id=1")
			_, _ = io.WriteString(w, `{"size": "1"}`)
		},
		fail: func(w http.ResponseWriter, e serviceError) {
			w.WriteHeader(e.status)
			_, _ = fmt.Fprintf(w, `{"error": {"code": %d, "message": %q, "errors": [{"reason": %q}]}}`,
				e.status, serviceText, e.code)
		},
		missing: serviceError{404, "notFound"}, taken: serviceError{412, "conditionNotMet"},
		uploads:  map[string]int{"put": 1, "begin": part + 1, "chunk": part + 1},
		commits:  []string{"put", "begin", "chunk"},
		retained: "objectUnderActiveHold retentionPolicyNotMet",
		open: func(t *testing.T, endpoint string) objectstore.Store {
			return newGCS(t, task.GCS{Endpoint: endpoint}, nil)
		},
	}
}

func azureService() *service {
	return &service{
		callOf: func(r *http.Request) string {
			if call := r.URL.Query().Get("comp"); call != "" {
				return call
			}
			return map[string]string{"HEAD": "stat", "GET": "get", "DELETE": "delete"}[r.Method]
		},
		succeed: func(w http.ResponseWriter, call string) {
			if call == "block" {
				w.WriteHeader(http.StatusCreated)
			}
			_, _ = io.WriteString(w, "content")
		},
		fail: failWithXML, missing: serviceError{404, "BlobNotFound"}, taken: serviceError{409, "BlobAlreadyExists"},
		uploads:  map[string]int{"block": 1, "blocklist": 0},
		commits:  []string{"blocklist"},
		retained: "BlobImmutableDueToLegalHold BlobImmutableDueToPolicy",
		open: func(t *testing.T, endpoint string) objectstore.Store {
			return newAzure(t, task.Azure{Endpoint: endpoint}, nil)
		},
	}
}

// operate runs the method of a store that makes a call, on the object "a".
func operate(ctx context.Context, s objectstore.Store, call string, content []byte) (err error) {
	switch call {
	case "stat":
		_, err = s.Stat(ctx, "a")
	case "get":
		var body io.ReadCloser
		if body, err = s.Get(ctx, "a", 0); err == nil {
			err = body.Close()
		}
	case "list":
		_, err = s.List(ctx, "")
	case "delete":
		err = s.Delete(ctx, "a")
	default:
		err = s.Put(ctx, "a", bytes.NewReader(content))
	}
	return err
}

// verdict is what a caller concludes from an error.
func verdict(err error) string {
	switch {
	case err == nil:
		return "success"
	case errors.Is(err, objectstore.ErrExists):
		return "exists"
	case errors.Is(err, objectstore.ErrNotFound):
		return "missing"
	case errors.Is(err, objectstore.ErrRetained):
		return "retained"
	}
	return "failure"
}

// No error counts as success, as an existing object or as a missing one, unless the object's state agrees.
func TestDrivers_ClassifyEachDocumentedError(t *testing.T) {
	objectstore.WithoutPauses(t)
	for name, test := range map[string]struct {
		service *service
		errors  map[int]string
	}{"S3": {s3Service(), s3Errors}, "GCS": {gcsService(), gcsErrors}, "Azure": {azureService(), azureErrors}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			endpoint := serverOf(t, test.service.ServeHTTP)
			for status, codes := range test.errors {
				// A store remembers some errors, such as that the server lacks conditional writes.
				s := test.service.open(t, endpoint)
				for code := range strings.FieldsSeq(codes) {
					test.service.checkUploads(t, s, serviceError{status, code})
					test.service.checkOtherCalls(t, s, serviceError{status, code})
				}
			}
		})
	}
}

// checkUploads fails each call of an upload to an unused name.
func (s *service) checkUploads(t *testing.T, store objectstore.Store, e serviceError) {
	t.Helper()
	for call, size := range s.uploads {
		if size >= part && testing.Short() {
			continue
		}
		s.set(serviceState{call: call, err: e})
		err := operate(t.Context(), store, call, make([]byte, size))
		if got := verdict(err); got != "failure" && got != "retained" {
			t.Errorf("%s with %v: got %s, but there is no object: %v", call, e, got, err)
		}
		expectText(t, call, e, err)
	}
}

// checkOtherCalls fails each other call. The object exists, unless the error is the one that denies that.
func (s *service) checkOtherCalls(t *testing.T, store objectstore.Store, e serviceError) {
	t.Helper()
	for _, call := range []string{"stat", "get", "list", "delete"} {
		s.set(serviceState{call: call, err: e, exists: e != s.missing})
		if call == "stat" && e != s.missing {
			s.set(serviceState{err: e}) // A response to HEAD has no body, so another request has to get the cause.
		}
		err := operate(t.Context(), store, call, nil)
		got, want := verdict(err), "failure"
		switch {
		case e == s.missing && call == "delete":
			want = "success"
		case e == s.missing && call != "list":
			want = "missing"
		case strings.Contains(s.retained, e.code) && (call == "delete" || got == "retained"):
			want = "retained"
		}
		if got != want {
			t.Errorf("%s with %v: got %s, want %s: %v", call, e, got, want, err)
		}
		expectText(t, call, e, err)
		if e.status == http.StatusForbidden && want == "failure" && !errors.Is(err, objectstore.ErrCold) &&
			!errors.Is(err, objectstore.ErrDenied) {
			t.Errorf("%s with %v: got no denial, so the agent does not name its identity: %v", call, e, err)
		}
	}
}

func expectText(t *testing.T, call string, e serviceError, err error) {
	t.Helper()
	if err == nil || e.status == http.StatusNotModified { // That status has no body.
		return
	}
	// Azure's response to HEAD has only the code.
	hasCode := call == "stat" && strings.Contains(err.Error(), e.code)
	if !hasCode && !strings.Contains(err.Error(), serviceText) {
		t.Errorf("%s with %v: the service's text is lost: %v", call, e, err)
	}
}

func forEachService(t *testing.T, test func(*testing.T, *service, objectstore.Store)) {
	t.Helper()
	for name, s := range map[string]*service{"S3": s3Service(), "GCS": gcsService(), "Azure": azureService()} {
		t.Run(name, func(t *testing.T) { test(t, s, s.open(t, serverOf(t, s.ServeHTTP))) })
	}
}

func TestDrivers_ReportANameThatAnotherWriterHasTaken(t *testing.T) {
	t.Parallel()
	forEachService(t, func(t *testing.T, s *service, store objectstore.Store) {
		for _, call := range s.commits {
			s.set(serviceState{call: call, err: s.taken, raced: true})
			err := operate(t.Context(), store, call, make([]byte, s.uploads[call]))
			if verdict(err) != "exists" {
				t.Errorf("%s: got %v, want %v", call, err, objectstore.ErrExists)
			}
			expectText(t, call, s.taken, err)
		}
	})
}

// An Ingress responds with 404 while the store's route is missing. The backups are still there.
func TestDrivers_DoNotTakeAProxyForTheStore(t *testing.T) {
	t.Parallel()
	forEachService(t, func(t *testing.T, s *service, store objectstore.Store) {
		s.set(serviceState{call: "none"})
		if err := operate(t.Context(), store, "stat", nil); verdict(err) != "missing" {
			t.Fatalf("while the store works: %v", err)
		}
		for _, status := range []int{http.StatusNotFound, http.StatusConflict, http.StatusPreconditionFailed} {
			s.set(serviceState{err: serviceError{status: status}})
			for _, call := range []string{"stat", "get", "list", "delete", "put"} {
				if err := operate(t.Context(), store, call, nil); verdict(err) != "failure" {
					t.Errorf("%s with %d: got %s: %v", call, status, verdict(err), err)
				}
			}
		}
	})
}

// S3 sends the status 200 before it has assembled the parts.
func TestS3_ReportsAnErrorAfterTheStatus200(t *testing.T) {
	objectstore.WithoutPauses(t)
	s := s3Service()
	store := s.open(t, serverOf(t, s.ServeHTTP))
	for _, code := range []string{"InternalError", "InvalidPart", "NoSuchKey", "NoSuchUpload", "PreconditionFailed"} {
		e := serviceError{http.StatusOK, code}
		s.set(serviceState{call: "complete", err: e})
		err := operate(t.Context(), store, "complete", make([]byte, part))
		if verdict(err) != "failure" {
			t.Errorf("%s: got %s: %v", code, verdict(err), err)
		}
		expectText(t, "complete", e, err)
	}
}

func TestS3_DoesNotBlameALockThatHasExpired(t *testing.T) {
	t.Parallel()
	for until, want := range map[string]string{"2001-01-01T00:00:00Z": "failure", "2999-01-01T00:00:00Z": "retained"} {
		s := s3Service()
		s.set(serviceState{call: "delete", err: serviceError{http.StatusForbidden, "AccessDenied"}, exists: true})
		store := s.open(t, serverOf(t, func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("X-Amz-Object-Lock-Retain-Until-Date", until)
			s.ServeHTTP(w, r)
		}))
		if err := store.Delete(t.Context(), "a"); verdict(err) != want {
			t.Errorf("with a lock until %s: got %s, want %s: %v", until, verdict(err), want, err)
		}
	}
}

// Google confirms the cancellation of an upload with 499, which is an error for any other request.
func TestGCS_CancelsAnUploadWithOneRequest(t *testing.T) {
	t.Parallel()
	s := gcsService()
	s.set(serviceState{call: "chunk", err: serviceError{http.StatusForbidden, "forbidden"}})
	var cancellations atomic.Int32
	store := s.open(t, serverOf(t, func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodDelete {
			s.ServeHTTP(w, r)
			return
		}
		cancellations.Add(1)
		w.WriteHeader(499)
	}))
	err := operate(t.Context(), store, "chunk", make([]byte, part+1))
	if !errors.Is(err, objectstore.ErrDenied) || cancellations.Load() != 1 {
		t.Errorf("got %d cancellations and %v", cancellations.Load(), err)
	}
}
